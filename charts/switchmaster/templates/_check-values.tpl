{{/* Checks that need only the values, and therefore also run under `helm template` and Argo CD. */}}
{{- define "switchmaster.checkValues" }}
{{- range $check := list "names" "auth" "users" "image" "features" "redisConf" "quantities" "server" "externalAccess" "sources" }}
  {{- include (print "switchmaster.check." $check) $ }}
{{- end }}
{{- range $group := list "replica" "sentinel" }}{{ include "switchmaster.check.pods" (list $ $group) }}{{ end }}
{{- end }}

{{- define "switchmaster.check.names" }}
{{- $name := include "switchmaster.name" . }}
{{- /* Kubernetes limits the names of StatefulSets and CronJobs to 52 characters. */}}
{{- $longest := or .Values.backup.enabled .Values.backup.s3.enabled | ternary 38 43 }}
{{- if not (regexMatch "^[a-z][-a-z0-9]*$" $name) }}
- the name prefix {{ $name }} is not valid for Services, which need a letter first and no dots: set fullnameOverride
{{- else if gt (len $name) $longest }}
- the name prefix {{ $name }} has {{ len $name }} characters, and the limit is {{ $longest }}: set a shorter fullnameOverride
{{- end }}
{{- /* .Release is the only map that all subcharts share. */}}
{{- $claim := printf "switchmaster %s/%s" (include "switchmaster.namespace" .) $name }}
{{- $position := include "switchmaster.position" . }}
{{- $other := get .Release $claim | default $position }}
{{- if ne $other $position }}
- {{ $position }} and {{ $other }} both use the name prefix {{ $name }}: give each a different fullnameOverride, and keep {{ $name }} for the one that is already installed
{{- end }}
{{- $_ := set .Release $claim $position }}
{{- range $path := list "commonLabels" "replica.podLabels" "sentinel.podLabels" }}
  {{- range $key, $_ := get $.Switchmaster.given $path }}
    {{- if has $key $.Switchmaster.rules.ownLabels }}
- the label {{ $key }} is reserved, because the chart selects pods by it: use another key in {{ $path }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "switchmaster.check.auth" }}
{{- with .Values.auth }}
{{- $hasPassword := or .password .sentinelPassword }}
{{- if and .existingSecret $hasPassword }}
- auth.existingSecret and a password (auth.password, auth.sentinelPassword or global.redis.password) are both set: keep one of them
{{- end }}
{{- if and .enabled (not .existingSecret) (not .password) }}
- no password is set: name a Secret in auth.existingSecret, set auth.password, or set auth.enabled to false
{{- end }}
{{- if and (not .enabled) (or .existingSecret $hasPassword) }}
- auth.enabled is false, but a password or auth.existingSecret is set: remove it, or enable auth
{{- end }}
{{- if and .enabled (not .existingSecret) (or .existingSecretPasswordKey .existingSecretSentinelPasswordKey) }}
- auth.existingSecretPasswordKey and auth.existingSecretSentinelPasswordKey need auth.existingSecret: set it, or remove them
{{- end }}
{{- if and .enabled (not .sentinel) .sentinelPassword }}
- auth.sentinel is false, but auth.sentinelPassword is set: keep one of them
{{- end }}
{{- if and .enabled (not .sentinel) $.Values.externalAccess.enabled }}
- externalAccess.enabled would expose the sentinels without a password: remove auth.sentinel
{{- end }}
{{- if and .password (not .existingSecret) }}
  {{- include "switchmaster.check.passwordValues" (list $ (include "switchmaster.passwords" $ | fromJson)) }}
{{- end }}
{{- end }}
{{- end }}

{{- define "switchmaster.check.image" }}
{{- range $path, $image := dict "image" .Values.image "metrics.image" .Values.metrics.image }}
  {{- if not (or $image.tag $image.digest) }}
- {{ $path }} has neither a tag nor a digest, so pods could run different versions: set {{ $path }}.tag
  {{- end }}
  {{- $default := (get $.Switchmaster.rules.values (print $path ".repository")).default }}
  {{- $isUsed := or (eq $path "image") $.Values.metrics.enabled }}
  {{- if and $isUsed (eq $image.repository $default) (regexMatch "-debian-[0-9]+(-r[0-9]+)?$" $image.tag) }}
- {{ $path }}.tag is {{ quote $image.tag }}, which is a tag of bitnami's image: use a tag of {{ $default }}
  {{- end }}
  {{- if and $isUsed (include "switchmaster.isBitnamis" $image.repository) }}
    {{- include "switchmaster.warn" (list $ (printf "%s is bitnami's %s, which this chart is not tested with, and whose own settings, such as REDIS_EXTRA_FLAGS, may have no effect. Prefer %s." $path $image.repository $default)) }}
  {{- end }}
{{- end }}
{{- /* `helm upgrade --reuse-values` keeps the tag that was the default of the previous chart. */}}
{{- $exporter := regexFind `^v?1\.[0-9]+\.[0-9]+` .Values.metrics.image.tag }}
{{- if and .Values.metrics.enabled $exporter (semverCompare "<1.83.0" ($exporter | default "1.0.0")) }}
  {{- include "switchmaster.warn" (list . (printf "metrics.image.tag is %s, which cannot turn off /scrape, so whoever reaches the exporter can make it connect to any address. Set the tag to %s." .Values.metrics.image.tag (get .Switchmaster.rules.values "metrics.image.tag").default)) }}
{{- end }}
{{- if regexMatch `(^|/)redis:([1-5]|6\.0)($|[-.@])` (include "switchmaster.image" (list . .Values.image)) }}
- image.tag is {{ quote .Values.image.tag }}: use Redis 6.2 or later
{{- end }}
{{- end }}

{{- define "switchmaster.check.features" }}
{{- $given := .Switchmaster.given }}
{{- range .Switchmaster.rules.exclusions }}
  {{- if and (get $given (first .values)) (get $given (last .values)) }}
- {{ join " and " .values }} cannot be combined: {{ .why }}
  {{- end }}
{{- end }}
{{- $majority := add1 (div (int .Values.sentinel.replicaCount) 2) }}
{{- if not (has (int .Values.sentinel.quorum) (list 0 (int $majority))) }}
- sentinel.quorum is {{ .Values.sentinel.quorum }}, but it is always the majority, {{ $majority }} of {{ .Values.sentinel.replicaCount }} sentinels: remove it
{{- end }}
{{- if ge (int .Values.sentinel.downAfterMilliseconds) 30000 }}
  {{- include "switchmaster.warn" (list $ (printf "sentinel.downAfterMilliseconds is %d, so writes stop for that long when the master's node is lost. Remove it to get %d." (int .Values.sentinel.downAfterMilliseconds) (int (get .Switchmaster.rules.values "sentinel.downAfterMilliseconds").default))) }}
{{- end }}
{{- if and (not .Values.metrics.enabled) (or .Values.metrics.serviceMonitor.enabled .Values.metrics.prometheusRule.enabled) }}
- metrics.serviceMonitor and metrics.prometheusRule need the exporters: set metrics.enabled to true
{{- end }}
{{- if and .Values.serviceAccount.annotations (not .Values.serviceAccount.create) }}
- serviceAccount.annotations needs a ServiceAccount that the chart creates: set serviceAccount.create to true
{{- end }}
{{- range $path := list "tls" "backup.s3" }}
  {{- if and (get $given (print $path ".enabled")) (not (get $given (print $path ".existingSecret"))) }}
- {{ $path }}.existingSecret is empty, or its template gives an empty name: name a Secret
  {{- end }}
{{- end }}
{{- range $index, $item := .Values.extraDeploy }}
  {{- range $object := include "switchmaster.extraObjects" (list $item) | fromJsonArray }}
    {{- if not (and $object.apiVersion $object.kind) }}
- extraDeploy[{{ $index }}] is not a Kubernetes object: {{ $object.Error | default "it needs apiVersion and kind" }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The objects in items of extraDeploy, as JSON. A string may hold several YAML documents, or none. */}}
{{- define "switchmaster.extraObjects" }}
{{- $objects := list }}
{{- range . }}
  {{- if kindIs "string" . }}
    {{- range regexSplit `(?m)^---([ \t\r]+|$)` . -1 }}{{ $objects = append $objects (fromYaml .) }}{{ end }}
  {{- else }}
    {{- $objects = append $objects . }}
  {{- end }}
{{- end }}
{{- compact $objects | toJson }}
{{- end }}

{{/* Refuses the lines that the pods would refuse to start with. A message shows no argument that could be a password. */}}
{{- define "switchmaster.check.redisConf" }}
{{- $rules := .Switchmaster.rules }}
{{- range $line := include "switchmaster.redisConf" . | splitList "\n" }}
  {{- $words := append (regexSplit `[\s\v]+` (regexReplaceAll `["']` $line "" | trim | lower) -1) `""` }}
  {{- $setting := first $words }}
  {{- $argument := index $words 1 }}
  {{- $isEscaped := contains `\` $setting }}
  {{- $reason := "" }}
  {{- range $rules.refusedSettings }}
    {{- if has $setting .settings }}
      {{- $isEscaped = contains `\` $argument }}
      {{- if has "*" .firstArguments }}{{ $reason = printf "%s: %s" $setting .reason }}{{ end }}
      {{- if has $argument .firstArguments }}{{ $reason = printf "%s %s: %s" $setting $argument .reason }}{{ end }}
    {{- end }}
  {{- end }}
  {{- if and $isEscaped (not $reason) }}{{ $reason = printf "%s: %s" $setting $rules.escapedSetting }}{{ end }}
  {{- if and $reason (not (hasPrefix "#" $setting)) }}
- redis.conf (commonConfiguration) cannot have {{ $reason }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "switchmaster.check.externalAccess" }}
{{- $access := .Values.externalAccess }}
{{- if $access.enabled }}
  {{- if not .Values.auth.enabled }}
- externalAccess.enabled would expose Redis without a password: enable auth
  {{- end }}
  {{- if or .Values.haproxy.enabled .Values.roleLabels.enabled }}
- externalAccess.enabled cannot be combined with haproxy.enabled or roleLabels.enabled, which know only the internal addresses
  {{- end }}
  {{- if and (ne $access.service.type "LoadBalancer") (or $access.service.loadBalancerClass $access.service.loadBalancerSourceRanges) }}
- externalAccess.service.loadBalancerClass and loadBalancerSourceRanges need the type LoadBalancer: remove them
  {{- end }}
{{- end }}
{{- if $access.addresses }}
  {{- $pods := list }}
  {{- range until (int .Values.replica.replicaCount) }}{{ $pods = append $pods (print "redis-" .) }}{{ end }}
  {{- range until (int .Values.sentinel.replicaCount) }}{{ $pods = append $pods (print "sentinel-" .) }}{{ end }}
  {{- if ne (keys $access.addresses | sortAlpha | toJson) (sortAlpha $pods | toJson) }}
- externalAccess.addresses needs exactly these keys: {{ join ", " $pods }}
  {{- end }}
  {{- if not $access.enabled }}
- externalAccess.addresses needs the external Services: set externalAccess.enabled to true
  {{- end }}
  {{- range $pod, $address := $access.addresses }}
    {{- if not (regexMatch `^\S+:[0-9]+$` $address) }}
- externalAccess.addresses.{{ $pod }} is {{ quote $address }}: write a host and a port, like 203.0.113.10:6379
    {{- else if and (regexMatch "^[^:]*[^0-9.:][^:]*:[0-9]+$" $address) (not (or $.Values.useHostnames $.Values.tls.enabled)) }}
- externalAccess.addresses.{{ $pod }} is a DNS name: set useHostnames to true
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* externalAccess and join admit only the sources that the values name. Without any, their clients would be cut off unnoticed. */}}
{{- define "switchmaster.check.sources" }}
{{- $policy := .Values.networkPolicy }}
{{- $access := .Values.externalAccess }}
{{- if and $access.enabled (eq $access.service.type "LoadBalancer") (not $access.service.loadBalancerSourceRanges) }}
- externalAccess.service.loadBalancerSourceRanges is empty: list the networks of the clients, the nodes and the pods, or 0.0.0.0/0 for everybody
{{- end }}
{{- if and $policy.enabled (not $policy.allowExternal) }}
  {{- if and $access.enabled (not $policy.externalFrom) }}
- networkPolicy.externalFrom is empty, so no external client could connect: list the networks of the clients, the nodes and the load balancers, like [{ipBlock: {cidr: 10.0.0.0/16}}], or set networkPolicy.allowExternal to true for everybody
  {{- end }}
  {{- if and .Values.join (not $policy.joinFrom) }}
- networkPolicy.joinFrom is empty, so the cluster in join could not connect: list its servers and their clients, like [{podSelector: {}}] for all pods of this namespace, or set networkPolicy.allowExternal to true for everybody
  {{- end }}
{{- end }}
{{- $networks := dict "externalAccess.service.loadBalancerSourceRanges" $access.service.loadBalancerSourceRanges }}
{{- range $key := list "externalFrom" "joinFrom" }}
  {{- $blocks := list }}
  {{- range get $policy $key }}{{ with .ipBlock }}{{ $blocks = append $blocks .cidr }}{{ end }}{{ end }}
  {{- $_ := set $networks (print "networkPolicy." $key) $blocks }}
{{- end }}
{{- range $path, $blocks := $networks }}
  {{- range $blocks }}
    {{- if not (regexMatch `^(([0-9]{1,3}\.){3}[0-9]{1,3}|[0-9a-fA-F]*:[0-9a-fA-F:.]+)/[0-9]{1,3}$` (toString . | trim)) }}
- {{ $path }} has {{ toJson . }}: write a network with its prefix length, like 203.0.113.0/24 or 203.0.113.7/32
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Refuses additions that Kubernetes would refuse only after Helm has applied other objects. Takes the context and a group. */}}
{{- define "switchmaster.check.pods" }}
{{- $group := index . 1 }}
{{- $pods := get (index . 0).Values $group }}
{{- $reserved := get (index . 0).Switchmaster.rules.reserved $group }}
{{- range $value, $taken := $reserved }}
  {{- range get $pods $value }}
    {{- $name := eq $value "extraVolumeMounts" | ternary .mountPath .name }}
    {{- if has $name $taken }}
- {{ $group }}.{{ $value }} uses {{ $name }}, which the pod already has: choose another one
    {{- end }}
    {{- $taken = append $taken $name }}
  {{- end }}
{{- end }}
{{- $volumes := $reserved.extraVolumes }}
{{- if not (index . 0).Values.tls.enabled }}{{ $volumes = without $volumes "tls" }}{{ end }}
{{- if not (index . 0).Values.metrics.enabled }}{{ $volumes = without $volumes "exporter" }}{{ end }}
{{- range $pods.extraVolumes }}{{ $volumes = append $volumes .name }}{{ end }}
{{- $mounts := $pods.extraVolumeMounts }}
{{- range concat $pods.sidecars $pods.initContainers }}{{ $mounts = concat $mounts (.volumeMounts | default list) }}{{ end }}
{{- range $mounts }}
  {{- if has .name $volumes }}
  {{- else if has .name $reserved.extraVolumes }}
- a container under {{ $group }} mounts the volume {{ .name }}, which exists only with {{ eq .name "tls" | ternary "tls" "metrics" }}.enabled: set that, or remove the mount
  {{- else }}
- a container under {{ $group }} mounts the volume {{ .name }}, which does not exist: add it to {{ $group }}.extraVolumes (the data volume is called data)
  {{- end }}
{{- end }}
{{- if and (toString $pods.pdb.minAvailable) (toString $pods.pdb.maxUnavailable) }}
- {{ $group }}.pdb has both minAvailable and maxUnavailable: keep one of them
{{- end }}
{{- end }}
