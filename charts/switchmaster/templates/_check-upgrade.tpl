{{/*
Checks against the live cluster. They rely on `lookup`, which finds nothing under `helm template`, a client-side dry run or
Argo CD, so they refuse nothing there.
*/}}

{{/* Looks up the live StatefulSets once. */}}
{{- define "switchmaster.findLive" }}
{{- $name := include "switchmaster.name" . }}
{{- /* An API server returns a list even if it has no items. */}}
{{- $reply := lookup "apps/v1" "StatefulSet" (include "switchmaster.namespace" .) "" }}
{{- $sets := $reply.items | default list }}
{{- $live := dict "isVisible" (not (empty $reply)) "all" $sets "redis" (dict) "sentinel" (dict) }}
{{- range $set := $sets }}
  {{- range $component := list "redis" "sentinel" }}
    {{- if eq $set.metadata.name (print $name "-" $component) }}{{ $_ := set $live $component $set }}{{ end }}
  {{- end }}
{{- end }}
{{- $_ := set .Switchmaster "live" $live }}
{{- /* Earlier versions of the chart ignored the global StorageClass, and their volumes cannot change class. */}}
{{- $annotations := dig "metadata" "annotations" (dict) $live.sentinel }}
{{- $isOld := or (not (hasKey $annotations "switchmaster.dev/chart")) (hasKey $annotations "switchmaster.dev/ignores-global-storage-class") }}
{{- $claim := dig "spec" "volumeClaimTemplates" (list (dict)) $live.sentinel | first }}
{{- $global := .Values.global.storageClass | default .Values.global.defaultStorageClass }}
{{- if and $live.sentinel $isOld $global (not (dig "spec" "storageClassName" "" $claim)) (ne $global "-") }}
  {{- $_ = set .Switchmaster "ignoresGlobalClass" true }}
  {{- include "switchmaster.warn" (list . (printf "The global StorageClass %s is not applied, because this cluster's volumes were created with the default class." $global)) }}
{{- end }}
{{- end }}

{{- define "switchmaster.checkUpgrade" }}
{{- $live := .Switchmaster.live }}
{{- include "switchmaster.check.secretKeys" . }}
{{- include "switchmaster.check.neighbours" . }}
{{- include "switchmaster.check.backupVolume" . }}
{{- if $live.sentinel }}
  {{- include "switchmaster.check.volume" (list . $live.sentinel "sentinel" "sentinel.persistence.size") }}
{{- end }}
{{- if $live.redis }}
  {{- if eq (empty $live.redis.spec.volumeClaimTemplates) .Values.cache.enabled }}
    {{- include "switchmaster.check.volume" (list . $live.redis "redis" "persistence.size") }}
  {{- else }}
- cache.enabled cannot change, because Kubernetes cannot add or remove the volumes of StatefulSet {{ $live.redis.metadata.name }}: set it back to {{ not .Values.cache.enabled }}, or install a second release and migrate with join
  {{- end }}
  {{- include "switchmaster.check.dataFormat" (list . $live.redis) }}
  {{- include "switchmaster.check.settings" . }}
  {{- if dig "status" "replicas" 0 $live.redis }}
    {{- include "switchmaster.check.password" . }}
    {{- include "switchmaster.check.transport" . }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Refuses a new name or namespace, which would replace the cluster by an empty one, and a neighbour that would select our pods. */}}
{{- define "switchmaster.check.neighbours" }}
{{- $namespace := include "switchmaster.namespace" . }}
{{- $sets := .Switchmaster.live.all }}
{{- range $sets }}
  {{- $labels := .metadata.labels | default dict }}
  {{- if and (eq (get $labels "app.kubernetes.io/name") "switchmaster") (not (hasKey $labels "app.kubernetes.io/instance")) }}
- the namespace {{ $namespace }} has an unnamed cluster (StatefulSet {{ .metadata.name }}), whose Services would select these pods too: use another namespace
  {{- end }}
{{- end }}
{{- if not .Switchmaster.live.redis }}
  {{- $record := lookup "v1" "ConfigMap" .Release.Namespace (include "switchmaster.namespaceRecord" .) }}
  {{- $previous := dig "data" "namespace" .Release.Namespace $record }}
  {{- if and .Release.IsUpgrade (ne $previous $namespace) }}
    {{- $sets = (lookup "apps/v1" "StatefulSet" $previous "").items }}
  {{- end }}
  {{- range $sets }}
    {{- if include "switchmaster.isOurs" (list $ .) }}
- the cluster would be deleted and replaced by an empty one, because its name would change from {{ .metadata.namespace }}/{{ trimSuffix "-redis" .metadata.name }} to {{ $namespace }}/{{ include "switchmaster.name" $ }}: restore fullnameOverride, nameOverride and namespaceOverride, or install a second release and migrate with join
      {{- if include "switchmaster.isSubchart" $ }}. If you are adding an alias, upgrade once without it first{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the context, a live StatefulSet, its component, and the path of the value for its size. */}}
{{- define "switchmaster.check.volume" }}
{{- $root := index . 0 }}
{{- $name := (index . 1).metadata.name }}
{{- $path := index . 3 }}
{{- $class := include "switchmaster.storageClass" (list $root (index . 2)) }}
{{- range (index . 1).spec.volumeClaimTemplates }}
  {{- $size := .spec.resources.requests.storage }}
  {{- $wanted := get $root.Switchmaster.given $path }}
  {{- if ne (include "switchmaster.amount" $size | ceil) (include "switchmaster.amount" $wanted | ceil) }}
- {{ $path }} is {{ $wanted }}, the volumes have {{ $size }}, and Kubernetes cannot change that in a StatefulSet. To grow them, resize each PersistentVolumeClaim data-{{ $name }}-N, run `kubectl delete statefulset {{ $name }} --cascade=orphan`, which keeps the pods, and upgrade again. Volumes cannot shrink
  {{- end }}
  {{- $liveClass := hasKey .spec "storageClassName" | ternary (quote .spec.storageClassName) "" }}
  {{- if ne $liveClass $class }}
- {{ include "switchmaster.message.storageClassChanges" (list $name (include "switchmaster.describeClass" $liveClass) (include "switchmaster.describeClass" $class)) }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "switchmaster.describeClass" }}
{{- if . }}StorageClass {{ trimAll `"` . | default . }}{{ else }}the default StorageClass{{ end }}
{{- end }}

{{- define "switchmaster.check.backupVolume" }}
{{- if or .Values.backup.enabled .Values.backup.s3.enabled }}
{{- with lookup "v1" "PersistentVolumeClaim" (include "switchmaster.namespace" .) (print (include "switchmaster.name" .) "-redis-backup") }}
  {{- $size := .spec.resources.requests.storage }}
  {{- if ne (include "switchmaster.amount" $size | ceil) (include "switchmaster.amount" $.Values.backup.size | ceil) }}
- backup.size is {{ $.Values.backup.size }}, but PersistentVolumeClaim {{ .metadata.name }} has {{ $size }}: resize the claim first, because not every StorageClass allows it, or set backup.size to {{ $size }}
  {{- end }}
  {{- $class := include "switchmaster.storageClass" (list $ "backup") }}
  {{- if and $class (ne $class (quote .spec.storageClassName)) }}
- PersistentVolumeClaim {{ .metadata.name }} cannot change to {{ include "switchmaster.describeClass" $class }}: keep its class, or copy the backups and delete the claim
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Compares the values with the ConfigMap that the live pods mount. */}}
{{- define "switchmaster.check.settings" }}
{{- $set := .Switchmaster.live.redis }}
{{- $config := include "switchmaster.liveConfig" . | fromJson }}
{{- $sentinels := $config.sentinels | default (dig "spec" "replicas" 0 .Switchmaster.live.sentinel) | int }}
{{- if and $sentinels (ne $sentinels (int .Values.sentinel.replicaCount)) }}
- sentinel.replicaCount cannot change from {{ $sentinels }} to {{ .Values.sentinel.replicaCount }}, because the sentinels would disagree about the majority: set it back, or install a second release and migrate with join
{{- end }}
{{- if and $config (dig "status" "replicas" 0 $set) }}
  {{- $masterName := get $config "master-name" }}
  {{- if ne $masterName .Values.sentinel.masterSet }}
- sentinel.masterSet cannot change from {{ $masterName }} to {{ .Values.sentinel.masterSet }} while the cluster runs, because clients that ask for {{ $masterName }} would lose the master: set it back, or run `kubectl switchmaster hibernate`, reconfigure the clients and upgrade again
  {{- end }}
  {{- $moved := list }}
  {{- range $pod := list "redis-0" "sentinel-0" | concat (keys .Values.externalAccess.addresses) | uniq | sortAlpha }}
    {{- $before := get $config (print $pod "-external") }}
    {{- /* A pod that is being added has no address yet. */}}
    {{- if and (or $before (hasSuffix "-0" $pod)) (ne $before (get $.Values.externalAccess.addresses $pod)) }}{{ $moved = append $moved $pod }}{{ end }}
  {{- end }}
  {{- with $moved }}
- externalAccess.addresses cannot change for {{ join ", " . }} while the cluster runs, because restarted pods could not rejoin it: run `kubectl switchmaster hibernate` and upgrade again
  {{- end }}
{{- end }}
{{- end }}

{{/* Pods that restart with another protocol, another kind of address or an unrelated CA cannot rejoin the running ones. */}}
{{- define "switchmaster.check.transport" }}
{{- $env := dict }}
{{- range .Switchmaster.live.redis.spec.template.spec.containers }}
  {{- if eq .name "redis" }}{{ range .env }}{{ $_ := set $env .name .value }}{{ end }}{{ end }}
{{- end }}
{{- if ne (hasKey $env "TLS") .Values.tls.enabled }}
- tls.enabled cannot change while the cluster runs, because pods with and without TLS cannot connect to each other: run `kubectl switchmaster hibernate` and upgrade again
{{- else if .Values.tls.enabled }}
  {{- $source := (include "switchmaster.liveVolume" (list . "tls") | fromJson).secret | default dict }}
  {{- $before := get (include "switchmaster.mounted" (list . $source) | fromJson) "ca.crt" }}
  {{- $after := get (include "switchmaster.mounted" (list . (include "switchmaster.tlsSecret" . | fromYaml)) | fromJson) "ca.crt" }}
  {{- if and $before $after (not (contains $before $after)) (not (contains $after $before)) }}
- tls.existingSecret has a different CA than the running pods, which would reject restarted ones: first rotate the CA in Secret {{ $source.secretName }} (docs/security.md), or run `kubectl switchmaster hibernate` and upgrade again
  {{- end }}
{{- else if ne (eq (get $env "ANNOUNCE") "hostnames") .Values.useHostnames }}
- useHostnames cannot change while the cluster runs, because the sentinels would know each pod by two addresses: run `kubectl switchmaster hibernate` and upgrade again
{{- end }}
{{- end }}

{{/* A volume of the live Redis pods, as JSON. Takes the context and the volume's name. */}}
{{- define "switchmaster.liveVolume" }}
{{- $found := dict }}
{{- range (index . 0).Switchmaster.live.redis.spec.template.spec.volumes }}
  {{- if eq .name (index $ 1) }}{{ $found = . }}{{ end }}
{{- end }}
{{- toJson $found }}
{{- end }}

{{/* The data of the ConfigMap that the live Redis pods mount, as JSON. */}}
{{- define "switchmaster.liveConfig" }}
{{- $config := dict }}
{{- range dig "projected" "sources" (list) (include "switchmaster.liveVolume" (list . "config") | fromJson) }}
  {{- if regexMatch "-redis-config-[a-z0-9]+$" (dig "configMap" "name" "" .) }}
    {{- $config = (lookup "v1" "ConfigMap" (include "switchmaster.namespace" $) .configMap.name).data | default dict }}
  {{- end }}
{{- end }}
{{- toJson $config }}
{{- end }}
