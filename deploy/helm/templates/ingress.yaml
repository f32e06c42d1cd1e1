{{- if .Values.ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "grantd.name" . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labelsWith" (list . .Values.ingress.labels) | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with .Values.ingress.tls }}
  tls: {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    - host: {{ (urlParse .Values.publicUrl).hostname }}
      http:
        paths:
          {{- /* All that a node serves, except /metrics. Some controllers take a dot only in a path of their own type. */}}
          {{- $paths := list (dict "path" "/" "pathType" "Exact") }}
          {{- range list "/v1" "/ui" "/connect" "/callback" "/oauth" "/livez" "/readyz" "/connections.js" "/openapi.json" "/llms.txt" "/docs" }}
          {{- $paths = append $paths (dict "path" . "pathType" (ternary "ImplementationSpecific" "Prefix" (contains "." .))) }}
          {{- end }}
          {{- /* A node does not serve /metrics below the path of its public URL. */}}
          {{- with (urlParse .Values.publicUrl).path }}
          {{- $paths = list (dict "path" .) }}
          {{- end }}
          {{- range .Values.ingress.paths | default $paths }}
          - path: {{ .path }}
            pathType: {{ .pathType | default "Prefix" }}
            backend:
              service:
                name: {{ include "grantd.name" $ }}
                port: {name: http}
          {{- end }}
{{- end }}
