{{/* The labels that identify a component. Takes the context and the component, which may be empty. */}}
{{- define "switchmaster.selectorLabels" -}}
app.kubernetes.io/name: switchmaster
app.kubernetes.io/instance: {{ include "switchmaster.name" (index . 0) | quote }}
{{- with index . 1 }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{/* Labels and annotations of an object that only the chart has. Takes the context, the component, more labels and more annotations. */}}
{{- define "switchmaster.metadata" }}
{{- $root := index . 0 }}
{{- $own := include "switchmaster.selectorLabels" (list $root (index . 1)) | fromYaml -}}
labels: {{- merge $own (index . 2) $root.Values.commonLabels | toYaml | nindent 2 }}
{{- with merge (dict) (index . 3) $root.Values.commonAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The upgrade checks read these annotations from the live StatefulSets. Takes the context and the component. */}}
{{- define "switchmaster.statefulSetAnnotations" }}
{{- $root := index . 0 }}
{{- $own := dict "switchmaster.dev/chart" (include "switchmaster.position" $root) }}
{{- if $root.Switchmaster.ignoresGlobalClass }}{{ $_ := set $own "switchmaster.dev/ignores-global-storage-class" "true" }}{{ end }}
{{- with get $root.Switchmaster.templateHashes (index . 1) }}{{ $_ := set $own "switchmaster.dev/template-hash" . }}{{ end }}
{{- merge $own $root.Values.commonAnnotations | toYaml }}
{{- end }}

{{/* Takes the context and a variable of the exporter as YAML. Prints it in a JSON list, unless metrics.extraEnvVars sets it. */}}
{{- define "switchmaster.exporterVariable" }}
{{- $variable := index . 1 | fromYaml }}
{{- $variables := list $variable }}
{{- range (index . 0).Values.metrics.extraEnvVars }}{{ if eq .name $variable.name }}{{ $variables = list }}{{ end }}{{ end }}
{{- toJson $variables }}
{{- end }}

{{/* The ingress rules that admit a list of peers to the servers, as JSON. A rule with an empty list would admit everybody. */}}
{{- define "switchmaster.ingressFrom" }}
{{- $ports := list (dict "port" 6379 "protocol" "TCP") (dict "port" 26379 "protocol" "TCP") }}
{{- empty . | ternary (list) (list (dict "from" . "ports" $ports)) | toJson }}
{{- end }}

{{- define "switchmaster.registry" }}
{{- with .Values.global.imageRegistry }}{{ trimSuffix "/" . }}/{{ end }}
{{- end }}

{{/* Takes the context and the values of an image. */}}
{{- define "switchmaster.image" }}
{{- $image := index . 1 }}
{{- with (index . 0).Values.global.imageRegistry | default $image.registry }}{{ trimSuffix "/" . }}/{{ end }}
{{- $image.repository }}
{{- with $image.tag }}:{{ . }}{{ end }}
{{- with $image.digest }}@{{ . }}{{ end }}
{{- end }}

{{- define "switchmaster.imagePullSecrets" }}
{{- $secrets := list }}
{{- range concat .Values.global.imagePullSecrets .Values.image.pullSecrets .Values.metrics.image.pullSecrets }}
  {{- $secrets = append $secrets (kindIs "map" . | ternary . (dict "name" .)) }}
{{- end }}
{{- with uniq $secrets }}{{ toYaml . }}{{ end }}
{{- end }}

{{/* The source of the volume with the passwords. The scripts read the files password and sentinel-password. */}}
{{- define "switchmaster.authSecret" }}
{{- $key := .Values.auth.existingSecretPasswordKey }}
{{- $sentinelKey := .Values.auth.existingSecretSentinelPasswordKey | default (ternary $key "" .Values.auth.sentinel) }}
{{- include "switchmaster.secretSource" (list (include "switchmaster.secretName" .) (dict "password" $key "sentinel-password" $sentinelKey)) }}
{{- end }}

{{/* The same with the users' passwords. The volume must be optional, so that Kubernetes skips the keys that the Secret lacks. */}}
{{- define "switchmaster.authSecretWithUsers" }}
{{- $source := include "switchmaster.authSecret" . }}
{{- $source }}
{{- if (fromYaml $source).items }}
  {{- $names := concat (include "switchmaster.shippedUsers" . | fromJsonArray) (keys .Values.auth.users) }}
  {{- range include "switchmaster.userKeys" $names | fromJsonArray }}
  - { key: {{ quote . }}, path: {{ quote . }} }
  {{- end }}
{{- end }}
{{- end }}

{{- define "switchmaster.tlsSecret" }}
{{- with .Values.tls }}
{{- include "switchmaster.secretSource" (list .existingSecret (dict "ca.crt" .certCAFilename "tls.crt" .certFilename "tls.key" .certKeyFilename)) }}
{{- end }}
{{- end }}

{{/* Takes the name of a Secret and the key for each file. An empty key is the file's name. */}}
{{- define "switchmaster.secretSource" -}}
secretName: {{ index . 0 | quote }}
{{- if values (index . 1) | compact }}
items:
  {{- range $file, $key := index . 1 }}
  - { key: {{ $key | default $file | quote }}, path: {{ $file }} }
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the values of replica or sentinel. */}}
{{- define "switchmaster.envFrom" }}
{{- $sources := list }}
{{- with .extraEnvVarsCM }}{{ $sources = append $sources (dict "configMapRef" (dict "name" .)) }}{{ end }}
{{- with .extraEnvVarsSecret }}{{ $sources = append $sources (dict "secretRef" (dict "name" .)) }}{{ end }}
{{- with $sources }}{{ toYaml . }}{{ end }}
{{- end }}

{{/* The quoted storageClassName, or nothing for the default class. Takes the context and "redis", "sentinel" or "backup". */}}
{{- define "switchmaster.storageClass" }}
{{- $root := index . 0 }}
{{- $class := $root.Values.persistence.storageClass }}
{{- if eq (index . 1) "sentinel" }}{{ $class = $root.Values.sentinel.persistence.storageClass | default $class }}{{ end }}
{{- if not $root.Switchmaster.ignoresGlobalClass }}
  {{- $class = $class | default $root.Values.global.storageClass | default $root.Values.global.defaultStorageClass }}
{{- end }}
{{- if eq (trim $class) "-" }}""{{ else if trim $class }}{{ trim $class | quote }}{{ end }}
{{- end }}

{{/* Takes the values of a PodDisruptionBudget and the default for maxUnavailable. */}}
{{- define "switchmaster.disruptionLimit" }}
{{- $pdb := index . 0 }}
{{- if toString $pdb.minAvailable }}minAvailable: {{ $pdb.minAvailable }}
{{- else }}maxUnavailable: {{ toString $pdb.maxUnavailable | default (index . 1) }}
{{- end }}
{{- end }}

{{/* Running pods read their number from this switch, so scaling needs no restart. Empty means the number in redis-config. */}}
{{- define "switchmaster.podCountSwitch" }}
{{- $count := int .Values.replica.replicaCount }}
{{- if ne $count (int (get .Switchmaster.rules.values "replica.replicaCount").default) }}{{ $count }}{{ end }}
{{- end }}

{{/* Prints nothing if the value is not set, and 0 if it is 0. */}}
{{- define "switchmaster.awaitSeconds" }}
{{- if toString .Values.awaitSeconds }}{{ int64 .Values.awaitSeconds }}{{ end }}
{{- end }}

{{- define "switchmaster.redisConf" }}
{{- list .Values.commonConfiguration .Values.replica.configuration | compact | join "\n" | replace "\r\n" "\n" | replace "\r" "\n" | trimPrefix "\ufeff" | trim }}
{{- end }}

{{/* The settings that make pods announce their external addresses. */}}
{{- define "switchmaster.externalAddresses" }}
{{- range $pod, $address := .Values.externalAccess.addresses }}
{{ $pod }}-external: {{ quote $address }}
{{- end }}
{{- end }}

{{/* A quantity as a number. Kubernetes may spell one differently than it was given, such as 1Ti for 1024Gi. */}}
{{- define "switchmaster.amount" }}
{{- $factors := dict "" 1.0 "n" 1e-9 "u" 1e-6 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18 "Ki" 1024.0 "Mi" 1048576.0 "Gi" 1073741824.0 "Ti" 1099511627776.0 "Pi" 1125899906842624.0 "Ei" 1152921504606846976.0 }}
{{- $number := regexFind `^\+?[0-9.]+([eE][-+]?[0-9]+)?` (toString .) }}
{{- mulf (float64 $number) (get $factors (trimPrefix $number (toString .))) }}
{{- end }}

{{/* The settings of a pod that runs one short command in the image of Redis. */}}
{{- define "switchmaster.taskPod" -}}
restartPolicy: Never
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  {{- if not .Values.userAssigned.enabled }}
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- with include "switchmaster.serviceAccountName" . }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- with include "switchmaster.imagePullSecrets" . }}
imagePullSecrets: {{- . | nindent 2 }}
{{- end }}
{{- with .Values.replica.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "switchmaster.taskContainer" -}}
image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
{{- end }}

{{/* Ends the only container of such a pod with the mounts of the passwords and certificates, and adds their volumes. */}}
{{- define "switchmaster.taskCredentials" }}
    volumeMounts:
      - { name: auth, mountPath: /auth, readOnly: true }
      {{- if .Values.tls.enabled }}
      - { name: tls, mountPath: /tls, readOnly: true }
      {{- end }}
volumes:
  - name: auth
    secret:
      {{- include "switchmaster.authSecret" . | nindent 6 }}
      defaultMode: 288
  {{- if .Values.tls.enabled }}
  - name: tls
    secret:
      {{- include "switchmaster.tlsSecret" . | nindent 6 }}
      defaultMode: 288
  {{- end }}
{{- end }}
