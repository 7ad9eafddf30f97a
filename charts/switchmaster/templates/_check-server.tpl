{{/*
Refuses settings with which Redis would run out of memory or fail to start. A problem that the live release already has is only a
warning, so that the release can still upgrade. Without `lookup`, allowUnsafeSettings has the same effect.
*/}}
{{- define "switchmaster.check.server" }}
{{- $mounts := list }}
{{- range .Values.replica.extraVolumeMounts }}{{ $mounts = append $mounts .mountPath }}{{ end }}
{{- $wanted := dict
  "root" .
  "limit" (.Values.replica.resources.limits | default dict).memory
  "conf" (include "switchmaster.redisConf" .)
  "image" (include "switchmaster.image" (list . .Values.image))
  "mounts" $mounts }}
{{- $found := include "switchmaster.judgeServer" $wanted | fromJson }}
{{- $known := list }}
{{- if $found.problems }}
  {{- range dig "spec" "template" "spec" "containers" (list) .Switchmaster.live.redis }}
    {{- if eq .name "redis" }}
      {{- $mounts = list }}
      {{- range .volumeMounts }}{{ $mounts = append $mounts .mountPath }}{{ end }}
      {{- $conf := get (include "switchmaster.liveConfig" $ | fromJson) "redis.conf" }}
      {{- $live := dict "root" $ "limit" (dig "resources" "limits" "memory" 0 .) "conf" $conf "image" .image "mounts" $mounts }}
      {{- $known = (include "switchmaster.judgeServer" $live | fromJson).problems }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range $found.problems }}{{ include "switchmaster.refuseUnlessLive" (list $ . (has . $known)) }}{{ end }}
{{- range $found.warnings }}{{ include "switchmaster.warn" (list $ .) }}{{ end }}
{{- $hasBackups := or .Values.backup.enabled .Values.backup.s3.enabled }}
{{- if and $hasBackups $found.mountedModules }}
  {{- include "switchmaster.warn" (list $ (printf "The restore Job has no replica.extraVolumes, so it cannot load %s, and every restore fails. Put the module into the image." (join ", " $found.mountedModules))) }}
{{- end }}
{{- include "switchmaster.check.otherLimits" (list . $found.maxmemory $hasBackups) }}
{{- end }}

{{/* Checks the memory limits of the other containers. Takes the context, maxmemory, and whether backups are on. */}}
{{- define "switchmaster.check.otherLimits" }}
{{- $root := index . 0 }}
{{- $values := $root.Values }}
{{- $running := dict "sentinel.resources" $values.sentinel.resources }}
{{- if $values.metrics.enabled }}{{ $_ := set $running "metrics.resources" $values.metrics.resources }}{{ end }}
{{- if index . 2 }}{{ $_ := set $running "backup.restoreResources" $values.backup.restoreResources }}{{ end }}
{{- range $path, $resources := $running }}
  {{- $limit := ($resources.limits | default dict).memory | default 0 }}
  {{- $bytes := include "switchmaster.amount" $limit | float64 }}
  {{- /* No container starts with less than 6Mi. check.quantities reports a wrong unit. */}}
  {{- if and $bytes (lt $bytes 6291456.0) (not (include "switchmaster.isMisread" $limit)) }}
- {{ $path }}.limits.memory is {{ $limit }}, with which the container cannot start: write a larger limit with its unit, like 64Mi
  {{- end }}
{{- end }}
{{- $restore := include "switchmaster.amount" (($values.backup.restoreResources.limits | default dict).memory | default 0) | float64 }}
{{- $max := index . 1 | float64 }}
{{- if and (index . 2) $restore (lt $restore $max) }}
  {{- include "switchmaster.warn" (list $root (printf "A restore loads all data within a memory limit of %s, but maxmemory is %s, so it can be OOMKilled. Raise backup.restoreResources.limits.memory." (include "switchmaster.mebibytes" $restore) (include "switchmaster.mebibytes" $max))) }}
{{- end }}
{{- end }}

{{/* Takes the root context and the limit, conf, image and mounts of a Redis container. Prints its problems, warnings, maxmemory and mounted modules as JSON. */}}
{{- define "switchmaster.judgeServer" }}
{{- $judged := include "switchmaster.judgeLines" (list .root .conf) | fromJson }}
{{- $problems := $judged.problems }}
{{- $warnings := $judged.warnings }}
{{- $mountedModules := list }}
{{- $lines := dict }}
{{- range splitList "\n" .conf }}
  {{- $words := regexSplit `[\s\v]+` (regexReplaceAll `["']` . "" | trim) -1 }}
  {{- $setting := first $words | lower }}
  {{- $argument := rest $words | join " " }}
  {{- if has $setting (list "maxmemory" "repl-backlog-size" "logfile" "unixsocket") }}
    {{- $_ := set $lines $setting $argument }}
  {{- else if and (eq $setting "loadmodule") $argument }}
    {{- $module := index $words 1 }}
    {{- if include "switchmaster.isWithin" (list $module $.mounts) }}
      {{- $mountedModules = append $mountedModules $module }}
    {{- else if or (not (hasPrefix "/opt/bitnami/" $module)) (include "switchmaster.isBitnamis" $.image) }}
    {{- else if regexMatch `(^|^docker\.io/|(^|/)library/)redis[:@]|(^|/)valkey/valkey[:@]` $.image }}
      {{- $problems = append $problems (printf "loadmodule %s in redis.conf would stop Redis from starting, because the official images have no /opt/bitnami: remove the line, or use the module's path in your image (/usr/local/lib/redis/modules in redis:8)" $module) }}
    {{- else }}
      {{- $warnings = append $warnings (printf "redis.conf loads %s, a path of bitnami's image. Redis will not start unless %s has that file." $module $.image) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $writable := concat (list "/data" "/tmp" "/run/switchmaster" "/dev" "/proc") .mounts }}
{{- range $setting, $path := pick $lines "logfile" "unixsocket" }}
  {{- if and (hasPrefix "/" $path) (not (include "switchmaster.isWithin" (list $path $writable))) }}
    {{- $problems = append $problems (printf "%s %s in redis.conf would stop Redis from starting, because the container's file system is read-only: remove the line, or use a path in /data, /tmp or replica.extraVolumeMounts" $setting $path) }}
  {{- end }}
{{- end }}

{{- $mi := 1048576 }}
{{- /* 0 means no limit, to Kubernetes as well. */}}
{{- $limit := include "switchmaster.amount" (.limit | default 0) | ceil | int64 }}
{{- /* check.quantities reports a wrong unit. */}}
{{- if include "switchmaster.isMisread" (.limit | default 0) }}{{ $limit = 0 }}{{ end }}
{{- $limitText := printf "the memory limit of %s" (include "switchmaster.mebibytes" $limit) }}
{{- $raise := "raise replica.resources.limits.memory" }}
{{- $given := include "switchmaster.redisBytes" (get $lines "maxmemory") }}
{{- $max := int64 $given }}
{{- $maxText := printf "maxmemory (%s)" (include "switchmaster.mebibytes" $max) }}
{{- $ceiling := sub $limit (mul 16 $mi) }}
{{- /* This is the default of the pods (scripts/redis-conf.sh). */}}
{{- $default := min (div (mul $limit 65) 100) (div (mul (sub $limit (mul 32 $mi)) 80) 100) }}
{{- $defaultText := include "switchmaster.mebibytes" $default }}
{{- if and $limit (lt $limit (mul 64 $mi)) }}
  {{- $problems = append $problems (printf "%s is too small for Redis, its buffers and the pod scripts: %s to at least 64Mi" $limitText $raise) }}
{{- else if not $limit }}
{{- else if not $given }}
  {{- $max = $default }}
  {{- $maxText = printf "maxmemory (%s, the default for %s)" $defaultText $limitText }}
{{- else if gt $max $ceiling }}
  {{- $problems = append $problems (printf "%s must stay at least 16Mi below %s, or the pods are OOMKilled as they fill up: remove the line to get %s, or %s to %dMi" $maxText $limitText $defaultText $raise (max (div (add (div (mul $max 100) 65) $mi -1) $mi) (div (add (div (mul $max 100) 80) (mul 33 $mi) -1) $mi))) }}
{{- else if gt (mul $max 100) (mul $limit 80) }}
  {{- $warnings = append $warnings (printf "%s is more than 80%% of %s, so a resync or an AOF rewrite can get a pod OOMKilled. Remove the line to get %s, or %s." $maxText $limitText $defaultText $raise) }}
{{- else if gt $max (sub $limit (mul 32 $mi)) }}
  {{- $warnings = append $warnings (printf "%s leaves less than 32Mi of %s, so a resync or an AOF rewrite can get a pod OOMKilled. Remove the line to get %s, or %s." $maxText $limitText $defaultText $raise) }}
{{- end }}
{{- if eq $given "0" }}
  {{- $warnings = append $warnings "maxmemory 0 lets Redis grow until its pod is OOMKilled or evicted, and the replicas hold the same data. Remove the line, or set a size." }}
{{- end }}

{{- $backlog := include "switchmaster.redisBytes" (get $lines "repl-backlog-size") | int64 }}
{{- $backlogText := printf "repl-backlog-size (%s)" (include "switchmaster.mebibytes" $backlog) }}
{{- /* A server without keys already counts about 1Mi towards maxmemory. */}}
{{- if and $max (le $max $mi) }}
  {{- $problems = append $problems (printf "maxmemory is %d bytes, which an empty server already uses: write a larger size with its unit, like 256mb" $max) }}
{{- else if and $max (ge (add $backlog $mi) $max) }}
  {{- $problems = append $problems (printf "%s counts towards %s and would leave no room for data: remove the line, or lower it to %dkb" $backlogText $maxText (div $max 5120)) }}
{{- else if and (not $max) (ge $limit (mul 64 $mi)) (gt $backlog $ceiling) }}
  {{- $problems = append $problems (printf "%s does not fit into %s: remove the line, or %s" $backlogText $limitText $raise) }}
{{- else if and $max (gt (mul $backlog 2) $max) }}
  {{- $warnings = append $warnings (printf "%s takes more than half of %s, and only the rest holds data. Remove the line, or lower it to %dkb." $backlogText $maxText (div $max 5120)) }}
{{- end }}
{{- dict "problems" $problems "warnings" $warnings "maxmemory" $max "mountedModules" $mountedModules | toJson }}
{{- end }}

{{/* Takes a path and a list of mount paths. Prints something if the path is one of them, or inside one. */}}
{{- define "switchmaster.isWithin" }}
{{- range index . 1 }}{{ if hasPrefix (print (trimSuffix "/" .) "/") (print (index $ 0) "/") }}yes{{ end }}{{ end }}
{{- end }}

{{/* A size of redis.conf in bytes, or nothing if Redis cannot read it. Unlike in Kubernetes, m means a million. */}}
{{- define "switchmaster.redisBytes" }}
{{- $factors := dict "" 1 "b" 1 "k" 1000 "kb" 1024 "m" 1000000 "mb" 1048576 "g" 1000000000 "gb" 1073741824 }}
{{- $digits := regexFind "^[0-9]+" . }}
{{- $factor := get $factors (trimPrefix $digits . | lower) }}
{{- /* The cap of a pebibyte keeps later products within 64 bits. */}}
{{- if and $digits $factor }}{{ minf (mulf (float64 $digits) $factor) 1125899906842624 | int64 }}{{ end }}
{{- end }}

{{- define "switchmaster.mebibytes" }}
{{- printf "%.1f" (divf . 1048576) | trimSuffix ".0" }}Mi
{{- end }}

{{/* Prints something if an image or repository is one of bitnami's. */}}
{{- define "switchmaster.isBitnamis" }}
{{- if regexMatch "(^|/)bitnami(legacy|secure)?/" . }}yes{{ end }}
{{- end }}
