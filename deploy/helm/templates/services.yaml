{{- $name := include "grantd.name" . }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labelsWith" (list . .Values.service.labels) | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- include "grantd.fields" (pick .Values.service "ipFamilyPolicy" "ipFamilies" "externalTrafficPolicy" "loadBalancerClass" "loadBalancerSourceRanges") | nindent 2 }}
  {{- $balanced := and (.Values.balancer).enabled (not (.Values.balancer).standby) }}
  selector: {{- include (empty $balanced | ternary "grantd.selector" "grantd.balancerSelector") . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      {{- if eq (include "grantd.scheme" .) "https" }}
      appProtocol: https
      {{- end }}
      {{- with .Values.service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
---
# The nodes find each other here, also before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "grantd.selector" . | nindent 4 }}
  ports:
    - {name: gossip, port: 7946}
    - {name: gossip-udp, port: 7946, protocol: UDP}
    - {name: rpc, port: 7947}
