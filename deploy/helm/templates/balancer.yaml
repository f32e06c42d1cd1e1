{{- /*
The readiness of a pod decides both where a Service sends requests and whether Kubernetes may stop another
pod. A pod without a majority must stay unready for the second purpose: it cannot tell whether the others are
down, or only cut off from it. So the choice to send it requests after all is made here, where all pods are seen.
*/}}
{{- if (.Values.balancer).enabled }}
{{- $name := include "grantd.name" . }}
{{- $balancer := .Values.balancer }}
{{- $selector := include "grantd.balancerSelector" . | fromYaml }}
{{- $config := tpl (.Files.Get "files/haproxy.cfg") . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-balancer
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labels" . | nindent 4 }}
data:
  haproxy.cfg: |
    {{- $config | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-ready
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labelsWith" (list . (include "grantd.readyLabel" . | fromYaml)) | nindent 4 }}
spec:
  selector: {{- include "grantd.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 8420, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-balancer
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labels" . | nindent 4 }}
spec:
  replicas: {{ $balancer.replicas | default 3 }}
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (dict) $selector ($balancer.podLabels | default dict) (.Values.commonLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        checksum/config: {{ sha256sum $config }}
        {{- with $balancer.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ include "grantd.number" (list .Values.terminationGracePeriodSeconds 75) }}
      securityContext: {{- include "grantd.podSecurity" . | nindent 8 }}
      {{- include "grantd.fields" (pick .Values "imagePullSecrets" "priorityClassName" "runtimeClassName" "schedulerName" "nodeSelector" "tolerations") | nindent 6 }}
      {{- include "grantd.fields" (dict "affinity" (pick (.Values.affinity | default dict) "nodeAffinity")) | nindent 6 }}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {{ toJson $selector }}}}
        {{- if include "grantd.hasZones" . }}
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {{ toJson $selector }}}}
        {{- end }}
      containers:
        - name: haproxy
          image: {{ $balancer.image | default "haproxy:lts" | quote }}
          command: [haproxy, -db, -f, /etc/balancer/haproxy.cfg]
          securityContext: {{- include "grantd.containerSecurity" . | nindent 12 }}
          resources:
            {{- $balancer.resources | default (dict "requests" (dict "cpu" "100m" "memory" "128Mi") "limits" (dict "memory" "512Mi")) | toYaml | nindent 12 }}
          ports:
            - {name: http, containerPort: 8420}
            - {name: probe, containerPort: 8421}
          livenessProbe: {tcpSocket: {port: probe}, periodSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /ready, port: probe}, periodSeconds: 2, timeoutSeconds: 2}
          lifecycle:
            preStop: {httpGet: {path: /leave, port: probe}}
          volumeMounts:
            - {name: config, mountPath: /etc/balancer, readOnly: true}
      volumes:
        - name: config
          configMap: {name: {{ $name }}-balancer}
{{- if .Values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-balancer
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
{{- end }}
{{- if and .Values.networkPolicy.enabled .Values.networkPolicy.callers }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-balancer
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: http}
      from: {{- include "grantd.callers" . | nindent 8 }}
{{- end }}
{{- end }}
