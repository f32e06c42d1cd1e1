{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "grantd.name" . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "grantd.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: http}
      {{- if .Values.networkPolicy.callers }}
      from: {{- include "grantd.callers" . | nindent 8 }}
        {{- if (.Values.balancer).enabled }}
        - podSelector:
            matchLabels: {{- include "grantd.balancerSelector" . | nindent 14 }}
        {{- end }}
      {{- end }}
    - ports:
        - {port: 7946}
        - {port: 7946, protocol: UDP}
        - {port: 7947}
      from:
        - podSelector:
            matchLabels: {{- include "grantd.selector" . | nindent 14 }}
{{- end }}
