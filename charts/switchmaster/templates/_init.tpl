{{/*
Every template calls this first. It runs once: it replaces .Values by a completed copy, checks it, and fails with all problems
at once, before Helm changes anything. Helpers that check something print one "- " line per problem.
*/}}
{{- define "switchmaster.init" }}
{{- if not (hasKey . "Switchmaster") }}
  {{- $_ := set . "Switchmaster" (dict "rules" (.Files.Get "files/rules.yaml" | fromYaml) "given" (dict) "nodeSpread" (dict) "templateHashes" (dict) "noted" (list) "warnings" (list)) }}
  {{- $_ = set . "Values" (deepCopy .Values) }}
  {{- $problems := include "switchmaster.collect" (list . "" .Values "") }}
  {{- with .Switchmaster.noted }}
    {{- include "switchmaster.warn" (list $ (printf "These values are not applied, for the reasons in the chart's BITNAMI.md: %s." (join ", " .))) }}
  {{- end }}
  {{- range $step := list "rename" "complete" "adjust" "findLive" "checkValues" "checkUpgrade" }}
    {{- $problems = print $problems (include (print "switchmaster." $step) $) }}
  {{- end }}
  {{- with trim $problems }}{{ fail (printf "the values were refused, and nothing was changed:\n%s" .) }}{{ end }}
  {{- if .Switchmaster.live.isVisible }}
    {{- range $group := keys .Switchmaster.nodeSpread | sortAlpha }}{{ include "switchmaster.fitSkew" (list $ $group) }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Sorts the values of a group into known, renamed and refused ones. Takes the context, the group's path, its values, and the reason that covers the group. */}}
{{- define "switchmaster.collect" }}
{{- $root := index . 0 }}
{{- $rules := $root.Switchmaster.rules }}
{{- $prefix := index . 1 }}
{{- $groupReason := index . 3 }}
{{- range $key, $value := index . 2 }}
  {{- $path := print $prefix $key }}
  {{- $refusal := get $rules.refused $path | default dict }}
  {{- $reason := $refusal.reason | default $groupReason }}
  {{- $isEmpty := has (toJson $value) (list "null" `""` "[]" "{}") }}
  {{- $accepts := $refusal.accepts | default list }}
  {{- range $switch, $setting := $refusal.acceptsWith }}
    {{- if include "switchmaster.isOn" (list $root $switch) }}{{ $accepts = append $accepts $setting }}{{ end }}
  {{- end }}
  {{- if has $path $rules.paths }}
    {{- /* An empty list or mapping may be written as any empty value. */}}
    {{- $isDefault := and $isEmpty (has (toJson (get $rules.values $path).default) (list "[]" "{}")) }}
    {{- if not (or $isDefault (kindIs "invalid" $value)) }}{{ $_ := set $root.Switchmaster.given $path $value }}{{ end }}
  {{- else if hasKey $rules.renamed $path }}
    {{- if not $isEmpty }}{{ $_ := set $root.Switchmaster.given $path $value }}{{ end }}
  {{- else if and $refusal.onlyWith (not (include "switchmaster.isOn" (list $root $refusal.onlyWith))) }}
  {{- else if and (has $path $rules.groups) (kindIs "map" $value) }}
    {{- include "switchmaster.collect" (list $root (print $path ".") $value $reason) }}
  {{- else if and $isEmpty (or $reason (has $path $rules.groups)) }}
  {{- else if include "switchmaster.isAccepted" (list $value $accepts) }}
  {{- /* Without a parent chart there is no condition that `enabled` could be meant for. */}}
  {{- else if or (include "switchmaster.isAccepted" (list $value $refusal.notes)) (and (eq $path "enabled") (not (include "switchmaster.isSubchart" $root))) }}
    {{- $_ := set $root.Switchmaster "noted" (append $root.Switchmaster.noted $path) }}
  {{- else if $reason }}
- {{ $path }} is not supported{{ with $refusal.accepts }} except as {{ first . | toJson }}{{ end }}: {{ $reason }}
  {{- else if hasPrefix "global." $path }}
    {{- include "switchmaster.unknownGlobal" (list $root $path) }}
  {{- else if has $path $rules.groups }}
- {{ $path }} is a group of values: write a mapping
  {{- else }}
- {{ $path }} is not a value of this chart: `helm show values` lists them all
  {{- end }}
{{- end }}
{{- end }}

{{/* Prints something if a value matches one of a list of accepted settings. */}}
{{- define "switchmaster.isAccepted" }}
{{- $value := index . 0 }}
{{- range $accepted := index . 1 }}
  {{- if and (kindIs "map" $value) (kindIs "map" $accepted) }}
    {{- /* In a mapping that turns a feature off, only the switch counts. */}}
    {{- $compared := values $accepted | compact | empty | ternary (keys $accepted) (keys $value) }}
    {{- $matches := true }}
    {{- range $key := $compared }}
      {{- $item := index $value $key }}
      {{- if not (hasKey $value $key) }}
      {{- else if hasKey $accepted $key }}
        {{- if not (include "switchmaster.isAccepted" (list $item (list (get $accepted $key)))) }}{{ $matches = false }}{{ end }}
      {{- else if not (has (toJson $item) (list "null" `""` "[]" "{}")) }}
        {{- $matches = false }}
      {{- end }}
    {{- end }}
    {{- if $matches }}yes{{ end }}
  {{- else if has (toJson $accepted) (list `"*"` (toJson $value)) }}yes
  {{- end }}
{{- end }}
{{- end }}

{{/* Prints something if a switch such as "tls.enabled" is on. It works before the defaults are filled in. */}}
{{- define "switchmaster.isOn" }}
{{- $root := index . 0 }}
{{- $keys := splitList "." (index . 1) }}
{{- $default := (get $root.Switchmaster.rules.values (index . 1)).default }}
{{- if dig (last $keys) $default (get $root.Values (first $keys) | default dict) }}yes{{ end }}
{{- end }}

{{/*
Global values are shared with other charts, so an unknown one is not an error in a subchart. In a release of this chart alone it
is refused if it is under global.redis or at most two characters away from a known one; otherwise the notes mention it.
*/}}
{{- define "switchmaster.unknownGlobal" }}
{{- $root := index . 0 }}
{{- $path := index . 1 }}
{{- if not (include "switchmaster.isSubchart" $root) }}
  {{- $meant := ternary "global.redis.password" "" (hasPrefix "global.redis." $path) }}
  {{- range $known := append $root.Switchmaster.rules.paths "global.redis" }}
    {{- if and (hasPrefix "global." $known) (ne $known $path) }}
      {{- range $at := until (len $known) }}
        {{- $pattern := printf "(?i)^%s.{0,2}%s$" (substr 0 $at $known) (substr (int (min (add $at 2) (len $known))) -1 $known) }}
        {{- $inserted := printf "(?i)^%s.{0,2}%s$" (substr 0 (int (add1 $at)) $known) (substr (int (add1 $at)) -1 $known) }}
        {{- if or (regexMatch $pattern $path) (regexMatch $inserted $path) }}{{ $meant = $known }}{{ end }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- if $meant }}
- {{ $path }} is not a value of this chart: the closest one is {{ $meant }}
  {{- else }}
    {{- include "switchmaster.warn" (list $root (printf "This chart does not use %s." $path)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Applies values that were given under another chart's name. */}}
{{- define "switchmaster.rename" }}
{{- $given := .Switchmaster.given }}
{{- /* In a parent chart, global.redis.password may belong to another Redis, so a subchart's auth values take precedence. */}}
{{- $hasAuth := or (get $given "auth.password") (get $given "auth.existingSecret") (eq (toString (get $given "auth.enabled")) "false") }}
{{- if and $hasAuth (include "switchmaster.isSubchart" .) }}{{ $_ := unset $given "global.redis.password" }}{{ end }}
{{- $setBy := dict }}
{{- range $path, $targets := .Switchmaster.rules.renamed }}
  {{- if hasKey $given $path }}
    {{- range $target := $targets }}
      {{- $default := (get $.Switchmaster.rules.values $target).default }}
      {{- $value := deepCopy (get $given $path) }}
      {{- if kindIs "map" $default }}{{ $value = mergeOverwrite (deepCopy $default) $value }}{{ end }}
      {{- $current := ternary (get $given $target) $default (hasKey $given $target) | toJson }}
      {{- /* With Sentinel, bitnami's chart ignores master.*, so a copy of its values.yaml keeps the defaults there. */}}
      {{- if not (and (hasPrefix "master." $path) (hasKey $given $target) (eq (toJson $value) (toJson $default))) }}
        {{- if and (ne $current (toJson $value)) (or (hasKey $setBy $target) (not (has $current (list `""` (toJson $default))))) }}
- {{ $path }} and {{ get $setBy $target | default $target }} differ, but both set {{ $target }}: keep one of them
        {{- end }}
        {{- $_ := set $given $target $value }}
        {{- $_ = set $setBy $target $path }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Fills in defaults, which `helm upgrade --reuse-values` leaves out for values that the previous chart did not have. Then evaluates
templates and checks the form of each value.
*/}}
{{- define "switchmaster.complete" }}
{{- $given := .Switchmaster.given }}
{{- $rules := .Switchmaster.rules }}
{{- range $path := $rules.paths }}
  {{- /* `resources: null` means no requests or limits. */}}
  {{- $default := has $path (list "replica.resources" "sentinel.resources") | ternary (dict) (get $rules.values $path).default }}
  {{- include "switchmaster.setValue" (list $ $path (hasKey $given $path | ternary (get $given $path) $default)) }}
{{- end }}
{{- range $path := $rules.paths }}
  {{- $rule := get $rules.values $path }}
  {{- $value := get $given $path }}
  {{- if and $rule.templated (contains "{{" (toJson $value)) }}
    {{- $value = include "switchmaster.evaluate" (list $ $value) | fromJsonArray | first }}
    {{- include "switchmaster.setValue" (list $ $path $value) }}
  {{- end }}
  {{- if $rule.map }}{{ include "switchmaster.toStrings" (list $path $value $rule.map) }}{{ end }}
  {{- if and $rule.form (not (regexMatch $rule.form.pattern (toString $value))) }}
- {{ $path }} is {{ hasSuffix "assword" $path | ternary "invalid" (quote $value) }}: {{ $rule.form.otherwise }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the context, a path such as "auth.password", and a value. */}}
{{- define "switchmaster.setValue" }}
{{- $root := index . 0 }}
{{- $keys := splitList "." (index . 1) }}
{{- $group := $root.Values }}
{{- range $key := initial $keys }}
  {{- if not (kindIs "map" (get $group $key)) }}{{ $_ := set $group $key (dict) }}{{ end }}
  {{- $group = get $group $key }}
{{- end }}
{{- $_ := set $group (last $keys) (index . 2) }}
{{- $_ = set $root.Switchmaster.given (index . 1) (index . 2) }}
{{- end }}

{{/*
Evaluates the Helm templates in a value, string by string, so that a result is never parsed as YAML. A string counts as a Helm
template if it uses Helm's context or escapes braces. Prints the value as the only item of a JSON list.
*/}}
{{- define "switchmaster.evaluate" }}
{{- $root := index . 0 }}
{{- $value := index . 1 }}
{{- $result := $value }}
{{- if kindIs "map" $value }}
  {{- $result = dict }}
  {{- range $key, $item := $value }}
    {{- $pair := include "switchmaster.evaluate" (list $root (list $key $item)) | fromJsonArray | first }}
    {{- $_ := set $result (first $pair) (last $pair) }}
  {{- end }}
{{- else if kindIs "slice" $value }}
  {{- $result = list }}
  {{- range $item := $value }}
    {{- $result = concat $result (include "switchmaster.evaluate" (list $root $item) | fromJsonArray) }}
  {{- end }}
  {{- $result = $result | default (list) }}
{{- else if kindIs "string" $value }}
  {{- if regexMatch `\{\{-?\s*["\x60]|\{\{[^}]*(\.(Release|Values|Chart|Capabilities|Template|Files)\b|\b(include|template) +")` $value }}
    {{- $result = tpl $value $root }}
  {{- end }}
{{- end }}
{{- toJson (list $result) }}
{{- end }}

{{/* Turns the whole numbers and booleans of a map into strings. Takes its path, the map, and "labels" or "annotations". */}}
{{- define "switchmaster.toStrings" }}
{{- $path := index . 0 }}
{{- $map := index . 1 }}
{{- $areLabels := eq (index . 2) "labels" }}
{{- $name := "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?" }}
{{- range $key, $value := $map }}
  {{- if kindIs "invalid" $value }}
    {{- $_ := unset $map $key }}
  {{- else if not (regexMatch (printf "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?%s$" $name) $key) }}
- {{ $path }} has the invalid key {{ quote $key }}: use up to 63 letters, digits, dashes, dots and underscores, after an optional domain and slash
  {{- else if not (or (kindIs "string" $value) (regexMatch "^(true|false|-?[0-9]{1,15})$" (toJson $value))) }}
- {{ $path }}.{{ $key }} is {{ toJson $value }}, which is not a string: put it in quotes, and escape dots in keys given with --set
  {{- else }}
    {{- $text := kindIs "string" $value | ternary $value (toJson $value) }}
    {{- $_ := set $map $key $text }}
    {{- if and $areLabels (not (regexMatch (printf "^(%s)?$" $name) $text)) }}
- {{ $path }}.{{ $key }} is {{ quote $text }}, which is not a valid label: use up to 63 letters, digits, dashes, dots and underscores
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Adjusts values that depend on others. */}}
{{- define "switchmaster.adjust" }}
{{- include "switchmaster.dropNullUsers" . }}
{{- range $path := list "replica.resources" "sentinel.resources" "metrics.resources" "backup.restoreResources" }}
  {{- include "switchmaster.fitResources" (list $path (get $.Switchmaster.given $path) (get $.Switchmaster.rules.values $path).default) }}
{{- end }}
{{- $variables := .Values.metrics.extraEnvVars }}
{{- range $pods := list .Values.replica .Values.sentinel }}
  {{- $variables = concat $variables $pods.extraEnvVars }}
  {{- range concat $pods.sidecars $pods.initContainers }}{{ $variables = concat $variables (.env | default list) }}{{ end }}
{{- end }}
{{- range $variables }}
  {{- if not (or (kindIs "string" .value) (kindIs "invalid" .value)) }}{{ $_ := set . "value" (toJson .value) }}{{ end }}
{{- end }}
{{- range $group := list "replica" "sentinel" }}{{ include "switchmaster.keepSpreading" (list $ $group) }}{{ end }}
{{- $adapt := .Values.global.compatibility.openshift.adaptSecurityContext }}
{{- if or (eq $adapt "force") (and (eq $adapt "auto") (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
  {{- $_ := set .Values.userAssigned "enabled" true }}
{{- end }}
{{- end }}

{{/* Helm merges resources with the defaults, so a request can end up above its limit. The side that is still the default gives way. */}}
{{- define "switchmaster.fitResources" }}
{{- $path := index . 0 }}
{{- $requests := (index . 1).requests | default dict }}
{{- $limits := (index . 1).limits | default dict }}
{{- $defaults := index . 2 }}
{{- range $amounts := list $requests $limits }}
  {{- range $resource, $amount := $amounts }}
    {{- if kindIs "invalid" $amount }}{{ $_ := unset $amounts $resource }}{{ end }}
  {{- end }}
{{- end }}
{{- range $resource, $limit := $limits }}
  {{- $request := get $requests $resource | default 0 }}
  {{- if gt (include "switchmaster.amount" $request | float64) (include "switchmaster.amount" $limit | float64) }}
    {{- if eq (toString $request) (get $defaults.requests $resource) }}
      {{- $_ := set $requests $resource $limit }}
    {{- else if eq (toString $limit) (get $defaults.limits $resource) }}
      {{- $_ := set $limits $resource $request }}
    {{- else }}
- {{ $path }} requests more {{ $resource }} ({{ $request }}) than its limit ({{ $limit }}): lower the request or raise the limit
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the context, a problem, and whether the live release already has it. Such a release must still be able to upgrade. */}}
{{- define "switchmaster.refuseUnlessLive" }}
{{- if or (index . 0).Values.allowUnsafeSettings (index . 2) }}
  {{- include "switchmaster.warn" (list (index . 0) (print (index . 1) ".")) }}
{{- else }}
- {{ index . 1 }}. To keep the setting in a release that already runs with it, set allowUnsafeSettings to true
{{- end }}
{{- end }}

{{/* Adds a line to the notes that Helm prints after an install or upgrade. */}}
{{- define "switchmaster.warn" }}
{{- $state := (index . 0).Switchmaster }}
{{- $_ := set $state "warnings" (append $state.warnings (index . 1)) }}
{{- end }}
