{{/* Checks the resources and volume sizes of everything that the release runs, including the containers and volumes that values add. */}}
{{- define "switchmaster.check.quantities" }}
{{- $paths := list }}
{{- range $group := list "replica" "sentinel" }}
  {{- range list "resources" "sidecars" "initContainers" "extraVolumes" }}{{ $paths = append $paths (print $group "." .) }}{{ end }}
{{- end }}
{{- if .Values.metrics.enabled }}{{ $paths = append $paths "metrics.resources" }}{{ end }}
{{- if or .Values.backup.enabled .Values.backup.s3.enabled }}{{ $paths = append $paths "backup.restoreResources" }}{{ end }}
{{- $found := dict }}
{{- range $paths }}{{ include "switchmaster.findQuantities" (list $found . (get $.Switchmaster.given .)) }}{{ end }}
{{- range $path, $amount := $found }}
  {{- $isBytes := regexMatch `\.(memory|storage|ephemeral-storage|hugepages-\w+|sizeLimit)$` $path }}
  {{- $limit := get $found (replace ".requests." ".limits." $path) }}
  {{- if and (contains ".requests." $path) (eq (toString $limit) (toString $amount)) }}
    {{- /* The limit has the same problem, and fitResources may have copied it. */}}
  {{- else if not (include "switchmaster.isQuantity" $amount) }}
- {{ $path }} is {{ quote $amount }}: write a Kubernetes quantity, like {{ $isBytes | ternary "256Mi or 2Gi" "100m or 2" }}
  {{- else if and $isBytes (include "switchmaster.isMisread" $amount) }}
    {{- $bytes := include "switchmaster.amount" $amount | float64 }}
    {{- $problem := printf "%s is %v, which Kubernetes reads as %v bytes: write the size with the unit Mi or Gi, like 512Mi" $path $amount $bytes }}
    {{- if hasSuffix ".limits.memory" $path }}
- {{ $problem }}
    {{- else }}
      {{- include "switchmaster.refuseUnlessLive" (list $ $problem (include "switchmaster.hasLiveAmount" (list $ $bytes))) }}
    {{- end }}
  {{- else if regexMatch `^(replica|sentinel)\.resources\.limits\.cpu$` $path }}
    {{- $millicores := mulf (include "switchmaster.amount" $amount) 1000 }}
    {{- $least := float64 $.Switchmaster.rules.minMillicores }}
    {{- if and (gt $millicores 0.0) (lt $millicores $least) }}
      {{- include "switchmaster.warn" (list $ (printf "%s is %v, which can delay a failover and lose writes. Remove it, or raise it to %vm or more." $path $amount $least)) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes a map, a path and a value. Adds every request, limit and sizeLimit in the value to the map, by its path. */}}
{{- define "switchmaster.findQuantities" }}
{{- $found := index . 0 }}
{{- $path := index . 1 }}
{{- $value := index . 2 }}
{{- if kindIs "map" $value }}
  {{- range $key, $item := $value }}{{ include "switchmaster.findQuantities" (list $found (print $path "." $key) $item) }}{{ end }}
{{- else if kindIs "slice" $value }}
  {{- range $at, $item := $value }}{{ include "switchmaster.findQuantities" (list $found (printf "%s[%d]" $path $at) $item) }}{{ end }}
{{- else if and (not (kindIs "invalid" $value)) (regexMatch `esources\.(requests|limits)\.|\.emptyDir\.sizeLimit$` $path) }}
  {{- $_ := set $found $path $value }}
{{- end }}
{{- end }}

{{- define "switchmaster.isQuantity" }}
{{- if regexMatch `^\+?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+|[numkMGTPE]|[KMGTPE]i)?$` (toString .) }}yes{{ end }}
{{- end }}

{{/* Prints something if a size is tiny because it lacks a unit, or has Docker's m, which means a thousandth in Kubernetes. */}}
{{- define "switchmaster.isMisread" }}
{{- $bytes := include "switchmaster.amount" . | float64 }}
{{- if and (regexMatch "[0-9.num]$" (toString .)) (gt $bytes 0.0) (lt $bytes 1048576.0) }}yes{{ end }}
{{- end }}

{{/* Takes the context and a number of bytes. Prints something if the live pods already have such a size. */}}
{{- define "switchmaster.hasLiveAmount" }}
{{- $found := dict }}
{{- range $component := list "redis" "sentinel" }}
  {{- include "switchmaster.findQuantities" (list $found $component (dig "spec" "template" "spec" (dict) (get (index $ 0).Switchmaster.live $component))) }}
{{- end }}
{{- range $path, $amount := $found }}
  {{- if and (not (hasSuffix ".cpu" $path)) (eq (include "switchmaster.amount" $amount | float64) (index $ 1)) }}yes{{ end }}
{{- end }}
{{- end }}
