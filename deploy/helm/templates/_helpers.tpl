{{/*
`helm upgrade --reuse-values` leaves out the defaults of values that the installed chart did not have. So
every template must also work if a value that was added after chart 0.1.0 is missing.
*/}}

{{/* The name of all objects. It is short, since the names of pods and of their addresses begin with it. */}}
{{- define "grantd.name" -}}
{{- $chart := .Values.nameOverride | default "grantd" -}}
{{- $name := .Release.Name -}}
{{- if not (contains $chart $name) }}{{ $name = printf "%s-%s" $name $chart }}{{ end -}}
{{- .Values.fullnameOverride | default $name | trunc 40 | trimSuffix "-" -}}
{{- end }}

{{- define "grantd.selector" -}}
app.kubernetes.io/name: grantd
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "grantd.setupSelector" -}}
app.kubernetes.io/name: grantd-setup
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "grantd.balancerSelector" -}}
app.kubernetes.io/name: grantd-balancer
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Marks the Service that leads to the nodes themselves, if the release has a balancer. */}}
{{- define "grantd.readyLabel" -}}
grantd.dev/service: ready
{{- end }}

{{/* Who may call the API, as `from` of a NetworkPolicy. */}}
{{- define "grantd.callers" -}}
{{ toYaml .Values.networkPolicy.callers }}
# The setup job asks the cluster for its members.
- podSelector:
    matchLabels: {{- include "grantd.setupSelector" . | nindent 6 }}
{{- end }}

{{/* "true" if the nodes are spread over zones, and else nothing. */}}
{{- define "grantd.hasZones" -}}
{{ if has .Values.zones (list "soft" "hard") }}true{{ end }}
{{- end }}

{{/* Pods are prepared for more nodes than there are, so that a change of replicas restarts none. */}}
{{- define "grantd.slots" -}}
{{ ternary 16 99 (le (int .Values.replicas) 16) }}
{{- end }}

{{/* The labels of an object that has some of its own: `list $ LABELS`. */}}
{{- define "grantd.labelsWith" -}}
{{- $ := index . 0 -}}
{{- $chart := dict
  "app.kubernetes.io/version" $.Chart.AppVersion
  "app.kubernetes.io/managed-by" $.Release.Service
  "helm.sh/chart" (printf "%s-%s" $.Chart.Name $.Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-") -}}
{{- merge (include "grantd.selector" $ | fromYaml) (index . 1 | default dict) $chart ($.Values.commonLabels | default dict) | toYaml -}}
{{- end }}

{{- define "grantd.labels" -}}
{{ include "grantd.labelsWith" (list . dict) }}
{{- end }}

{{/* The name of the node in a pod: `list $ POD`. */}}
{{- define "grantd.node" -}}
{{- get ((index . 0).Values.names | default dict) (index . 1) | default (index . 1) -}}
{{- end }}

{{/* All nodes with their pods, for the flag --nodes. */}}
{{- define "grantd.nodes" -}}
{{- range $i := until (int .Values.replicas) -}}
{{- $pod := printf "%s-%d" (include "grantd.name" $) $i -}}
{{ if $i }},{{ end }}{{ include "grantd.node" (list $ $pod) }}={{ $pod }}
{{- end -}}
{{- end }}

{{- define "grantd.image" -}}
{{- $image := .Values.image -}}
{{- /* A tag of digits is a number, and Helm stores numbers as floats. */ -}}
{{- $tag := kindIs "float64" $image.tag | ternary (int64 $image.tag) $image.tag -}}
{{ with $image.registry }}{{ . }}/{{ end }}{{ $image.repository }}
{{- if or $tag (not $image.digest) }}:{{ $tag | default .Chart.AppVersion }}{{ end }}
{{- with $image.digest }}@{{ . }}{{ end }}
{{- end }}

{{- define "grantd.secret" -}}
{{ .Values.existingSecret | default (printf "%s-cluster" (include "grantd.name" .)) }}
{{- end }}

{{- define "grantd.serviceAccount" -}}
{{- $account := .Values.serviceAccount | default dict -}}
{{ $account.name | default (ternary (include "grantd.name" .) "default" (dig "create" true $account)) }}
{{- end }}

{{/* http or https: what the nodes speak to callers. */}}
{{- define "grantd.scheme" -}}
{{ if or (.Values.tls).secretName (dig "http" "tls" "cert" "" (.Values.config | default dict)) }}https{{ else }}http{{ end }}
{{- end }}

{{- define "grantd.serviceURL" -}}
{{ include "grantd.scheme" . }}://{{ include "grantd.name" . }}.{{ .Release.Namespace }}.svc:{{ .Values.service.port }}
{{- end }}

{{/* The fields of a map that are not empty. */}}
{{- define "grantd.fields" -}}
{{- $set := dict -}}
{{- range $key, $value := . }}{{ if $value }}{{ $_ := set $set $key $value }}{{ end }}{{ end -}}
{{- with $set }}{{ toYaml . }}{{ end -}}
{{- end }}

{{- define "grantd.containerSecurity" -}}
{{- .Values.containerSecurityContext | default (dict
  "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) "readOnlyRootFilesystem" true) | toYaml -}}
{{- end }}

{{- define "grantd.podSecurity" -}}
{{- $context := deepCopy (.Values.podSecurityContext | default (dict
  "runAsUser" 65532 "runAsGroup" 65532 "fsGroup" 65532 "fsGroupChangePolicy" "OnRootMismatch")) -}}
{{- range $key, $value := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- if not (hasKey $context $key) }}{{ $_ := set $context $key $value }}{{ end -}}
{{- end -}}
{{- if .Values.openshift }}{{ $context = omit $context "runAsUser" "runAsGroup" "fsGroup" }}{{ end -}}
{{- toYaml $context -}}
{{- end }}

{{/* A number for which 0 is a value like any other: `list VALUE DEFAULT`. */}}
{{- define "grantd.number" -}}
{{ kindIs "invalid" (index . 0) | ternary (index . 1) (index . 0) | int64 }}
{{- end }}

{{/* grantd.yaml without cluster.bootstrap_expect, which only a node without data reads. */}}
{{- define "grantd.config" -}}
{{- $http := dict "listen" "0.0.0.0:8420" "public_url" .Values.publicUrl }}
{{- if (.Values.tls).secretName }}
{{- $_ := set $http "tls" (dict "cert" "/etc/grantd/tls/tls.crt" "key" "/etc/grantd/tls/tls.key") }}
{{- end }}
{{- $made := dict
  "node" (dict "data_dir" "/var/lib/grantd/data")
  "http" $http
  "log" (dict "format" "json")
  "auth" (dict "admin_key_file" "/etc/grantd/cluster/admin.key")
  "seal" (dict "kek" (.Values.kek | default "file:///etc/grantd/cluster/kek.json"))
  "cluster" (dict
    "join" (list (printf "%s-nodes.%s.svc:7946" (include "grantd.name" .) .Release.Namespace))
    "gossip_key" "/etc/grantd/cluster/gossip.key"
    "tls" (dict "ca" "/etc/grantd/cluster/ca.pem")) }}
{{- if (.Values.signIn).secretName }}
{{- if not (dig "signin" "issuer" "" (.Values.config | default dict)) }}
{{- fail "signIn.secretName is set, but config.signin.issuer is not: see docs/operate/sign-in.md" }}
{{- end }}
{{- $_ := set $made "signin" (dict "client_secret_file" "/etc/grantd/signin/client-secret") }}
{{- end }}
{{- mergeOverwrite $made (deepCopy (.Values.config | default dict)) | toYaml }}
{{- end }}

{{/* "true" if the key-encryption key is not the one in the secret. */}}
{{- define "grantd.foreignKEK" -}}
{{ ne (include "grantd.config" . | fromYaml).seal.kek "file:///etc/grantd/cluster/kek.json" }}
{{- end }}

{{/* What the node's container shares with the one that restores. */}}
{{- define "grantd.container" -}}
image: {{ include "grantd.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- include "grantd.containerSecurity" . | nindent 2 }}
env:
  - name: POD_IP
    valueFrom: {fieldRef: {fieldPath: status.podIP}}
  - name: POD_NAME
    valueFrom: {fieldRef: {fieldPath: metadata.name}}
  # An IPv6 address needs the brackets, and an IPv4 address may have them.
  - {name: GRANTD_CLUSTER_GOSSIP, value: "[$(POD_IP)]:7946"}
  - {name: GRANTD_CLUSTER_RPC, value: "[$(POD_IP)]:7947"}
  - {name: GRANTD_CLUSTER_TLS_CERT, value: /etc/grantd/cluster/$(POD_NAME).pem}
  - {name: GRANTD_CLUSTER_TLS_KEY, value: /etc/grantd/cluster/$(POD_NAME)-key.pem}
  {{- $ownZone := false }}
  {{- range .Values.env }}{{ $ownZone = or $ownZone (eq .name "GRANTD_CLUSTER_ZONE") }}{{ end }}
  {{- if and (include "grantd.hasZones" .) (not $ownZone) }}
  # Kubernetes 1.35 and later copy this label from the machine to the pod. Without it, the variable is empty.
  - name: GRANTD_CLUSTER_ZONE
    valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
  {{- end }}
  {{- with (.Values.outgoingProxy).secretName }}
  - name: GRANTD_OUTGOING_PROXY
    valueFrom: {secretKeyRef: {name: {{ quote . }}, key: url}}
  {{- end }}
  {{- with .Values.env }}{{ toYaml . | nindent 2 }}{{ end }}
{{- include "grantd.fields" (pick .Values "envFrom" "resources") | nindent 0 }}
volumeMounts:
  - {name: data, mountPath: /var/lib/grantd}
  - {name: config, mountPath: /etc/grantd/grantd.yaml, subPath: grantd.yaml, readOnly: true}
  - {name: cluster, mountPath: /etc/grantd/cluster, readOnly: true}
  {{- if (.Values.tls).secretName }}
  - {name: tls, mountPath: /etc/grantd/tls, readOnly: true}
  {{- end }}
  {{- if (.Values.signIn).secretName }}
  - {name: signin, mountPath: /etc/grantd/signin, readOnly: true}
  {{- end }}
  {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end }}

{{/* A probe: `list $ VALUE PATH DEFAULTS`. The value's fields win. */}}
{{- define "grantd.probe" -}}
{{- $own := get (index . 0).Values (index . 1) | default dict -}}
{{- $probe := mergeOverwrite (index . 3) $own -}}
{{- if not (pick $own "exec" "tcpSocket" "grpc") -}}
{{- $probe = merge $probe (dict "httpGet" (dict "path" (index . 2) "port" "http" "scheme" (include "grantd.scheme" (index . 0) | upper))) -}}
{{- end -}}
{{- dict (index . 1) $probe | toYaml -}}
{{- end }}

{{/* The metadata of an object that Helm makes before it installs, upgrades or rolls back: `list $ WEIGHT ANNOTATIONS`. */}}
{{- define "grantd.hook" -}}
{{- $ := index . 0 -}}
name: {{ include "grantd.name" $ }}-setup
namespace: {{ $.Release.Namespace | quote }}
labels: {{- include "grantd.labels" $ | nindent 2 }}
annotations:
  {{- merge (dict) (index . 2 | default dict) (dict
    "helm.sh/hook" (ternary "pre-install,pre-upgrade,pre-rollback" "pre-install,pre-upgrade" (not $.Values.existingSecret))
    "helm.sh/hook-weight" (index . 1)
    "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
    "helm.sh/hook-output-log-policy" "hook-failed") | toYaml | nindent 2 }}
{{- end }}
