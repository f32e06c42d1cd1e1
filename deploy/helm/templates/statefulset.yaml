{{- $name := include "grantd.name" . }}
{{- $secret := include "grantd.secret" . }}
{{- $managed := eq .Values.certificates.from "cert-manager" }}
{{- range $pod, $_ := .Values.names }}
{{- if not (regexMatch (printf "^%s-[0-9]+$" $name) $pod) }}
{{- fail (printf "names: %s is not a pod of this release; they are called %s-0 and so on" $pod $name) }}
{{- end }}
{{- end }}
{{- $restore := (.Values.restore).from }}
{{- if $restore }}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $restoring := contains "\"name\":\"restore\"" (dig "spec" "template" "spec" "initContainers" list $set | toJson) }}
{{- range $i := until (int .Values.replicas) }}
{{- if and (not $restoring) (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $name $i)) }}
{{- fail (printf "restore.from: the volume claim data-%s-%d exists, and a restore never replaces data. If this cluster is restored already, or you want to keep its data, repeat the command with --set restore.from= (an empty value). To restore a backup, use another namespace or release" $name $i) }}
{{- end }}
{{- end }}
{{- end }}
{{- $slots := until (include "grantd.slots" . | int) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "grantd.labels" . | nindent 4 }}
  {{- with .Values.statefulSetAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-nodes
  # The nodes of a new cluster wait for each other.
  podManagementPolicy: Parallel
  minReadySeconds: {{ include "grantd.number" (list .Values.minReadySeconds 5) }}
  {{- include "grantd.fields" (pick .Values "updateStrategy") | nindent 2 }}
  {{- if not (kindIs "invalid" .Values.revisionHistoryLimit) }}
  revisionHistoryLimit: {{ int64 .Values.revisionHistoryLimit }}
  {{- end }}
  selector:
    matchLabels: {{- include "grantd.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "grantd.selector" . | fromYaml) (.Values.podLabels | default dict) (.Values.commonLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        checksum/config: {{ include "grantd.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      serviceAccountName: {{ include "grantd.serviceAccount" . | quote }}
      automountServiceAccountToken: {{ .Values.automountServiceAccountToken | default false }}
      enableServiceLinks: false
      # Longer than http.shutdown_timeout: a provider can take 45 s to answer a refresh.
      terminationGracePeriodSeconds: {{ include "grantd.number" (list .Values.terminationGracePeriodSeconds 75) }}
      securityContext: {{- include "grantd.podSecurity" . | nindent 8 }}
      {{- include "grantd.fields" (pick .Values "imagePullSecrets" "priorityClassName" "runtimeClassName" "schedulerName" "nodeSelector" "tolerations" "dnsPolicy" "dnsConfig" "hostAliases") | nindent 6 }}
      {{- $own := dict "matchLabels" (include "grantd.selector" . | fromYaml) }}
      {{- $apart := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $own }}
      {{- $affinity := deepCopy (.Values.affinity | default dict) }}
      {{- if hasKey $affinity "podAntiAffinity" }}
      {{- else if eq .Values.antiAffinity "hard" }}
      {{- $_ := set $affinity "podAntiAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $apart)) }}
      {{- else if eq .Values.antiAffinity "soft" }}
      {{- $_ := set $affinity "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $apart))) }}
      {{- end }}
      {{- $spread := list }}
      {{- $addZones := include "grantd.hasZones" . }}
      {{- range .Values.topologySpreadConstraints }}
      {{- $addZones = and $addZones (ne (toString .topologyKey) "topology.kubernetes.io/zone") }}
      {{- $spread = append $spread (hasKey . "labelSelector" | ternary . (merge (dict "labelSelector" $own) .)) }}
      {{- end }}
      {{- if $addZones }}
      {{- $when := eq .Values.zones "hard" | ternary "DoNotSchedule" "ScheduleAnyway" }}
      {{- $overZones := dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" $when "labelSelector" $own }}
      {{- if and (eq .Values.zones "hard") .Values.minZones }}
      {{- $_ := set $overZones "minDomains" (int .Values.minZones) }}
      {{- end }}
      {{- $spread = append $spread $overZones }}
      {{- end }}
      {{- include "grantd.fields" (dict "affinity" $affinity "topologySpreadConstraints" $spread) | nindent 6 }}
      {{- if or $restore .Values.extraInitContainers }}
      initContainers:
        {{- with .Values.extraInitContainers }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- if $restore }}
        - name: restore
          args:
            - cluster
            - restore
            - --pod=$(POD_NAME)
            - --first={{ $name }}-0
            - --service={{ include "grantd.serviceURL" . }}
            - {{ eq $restore "upload" | ternary "-" $restore | quote }}
          {{- include "grantd.container" . | nindent 10 }}
        {{- end }}
      {{- end }}
      containers:
        - name: grantd
          args: [serve, --config, /etc/grantd/grantd.yaml]
          {{- include "grantd.container" . | nindent 10 }}
          ports:
            - {name: http, containerPort: 8420}
            - {name: gossip, containerPort: 7946}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: rpc, containerPort: 7947}
          {{- include "grantd.probe" (list . "startupProbe" "/livez" (dict "periodSeconds" 2 "failureThreshold" 150)) | nindent 10 }}
          {{- include "grantd.probe" (list . "livenessProbe" "/livez" (dict "periodSeconds" 10 "timeoutSeconds" 5 "failureThreshold" 6)) | nindent 10 }}
          {{- include "grantd.probe" (list . "readinessProbe" "/readyz" (dict "periodSeconds" 2 "failureThreshold" 1)) | nindent 10 }}
        {{- with .Values.extraContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - name: config
          configMap: {name: {{ $name }}}
        - name: cluster
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ $secret | quote }}
                  items:
                    - {key: gossip.key, path: gossip.key}
                    - {key: admin.key, path: admin.key}
                    {{- if eq (include "grantd.foreignKEK" .) "false" }}
                    - {key: kek.json, path: kek.json}
                    {{- end }}
              {{- if $managed }}
              {{- range $i := $slots }}
              - secret:
                  name: {{ $name }}-{{ $i }}
                  optional: {{ ne $i 0 }}
                  items:
                    {{- if eq $i 0 }}
                    - {key: ca.crt, path: ca.pem}
                    {{- end }}
                    - {key: tls.crt, path: {{ $name }}-{{ $i }}.pem}
                    - {key: tls.key, path: {{ $name }}-{{ $i }}-key.pem}
              {{- end }}
              {{- else }}
                    - {key: ca.pem, path: ca.pem}
              # The entries are listed, because the key of the authority stays out of the pods.
              - secret:
                  name: {{ $secret | quote }}
                  optional: true
                  items:
                    {{- range $i := $slots }}
                    - {key: {{ $name }}-{{ $i }}.pem, path: {{ $name }}-{{ $i }}.pem}
                    - {key: {{ $name }}-{{ $i }}-key.pem, path: {{ $name }}-{{ $i }}-key.pem}
                    {{- end }}
              {{- end }}
        {{- with (.Values.tls).secretName }}
        - name: tls
          secret: {secretName: {{ . | quote }}, defaultMode: 0440}
        {{- end }}
        {{- with (.Values.signIn).secretName }}
        # A node starts without this secret, so that tokens never depend on it.
        - name: signin
          secret: {secretName: {{ . | quote }}, defaultMode: 0440, optional: true}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        {{- include "grantd.fields" (pick .Values.persistence "labels" "annotations") | nindent 8 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClassName }}
        storageClassName: {{ ternary "" . (eq . "-") | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
