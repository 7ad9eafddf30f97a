{{/*
A user's podAntiAffinity replaces the chart's, and a user's topologySpreadConstraints replace its constraint for zones. A rule that was
written for another chart's labels selects none of these pods, and replaces nothing. Takes the context and "replica" or "sentinel".
*/}}
{{- define "switchmaster.keepSpreading" }}
{{- $root := index . 0 }}
{{- $group := index . 1 }}
{{- $pods := get $root.Values $group }}
{{- $own := get $root.Switchmaster.rules.spreading $group | deepCopy }}
{{- $instance := dict "labelSelector" (dict "matchLabels" (dict "app.kubernetes.io/instance" (include "switchmaster.name" $root))) }}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $preferred := "preferredDuringSchedulingIgnoredDuringExecution" }}

{{- $anti := $pods.affinity.podAntiAffinity | default dict }}
{{- $hard := get $anti $required | default list }}
{{- $terms := $hard }}
{{- range get $anti $preferred | default list }}{{ $terms = append $terms (.podAffinityTerm | default dict) }}{{ end }}
{{- $path := print $group ".affinity.podAntiAffinity" }}
{{- $list := eq $root.Values.podAntiAffinityPreset "hard" | ternary $required $preferred }}
{{- $rule := get $own $list | first }}
{{- $term := merge ($rule.podAffinityTerm | default $rule) $instance }}
{{- if include "switchmaster.lacksSpreading" (list $root $group $path $terms $term) }}
  {{- $_ := set $anti $list (append (get $anti $list | default list) $rule) }}
{{- end }}
{{- if include "switchmaster.selectsBoth" (list $root $hard) }}
  {{- $count := add $root.Values.replica.replicaCount $root.Values.sentinel.replicaCount }}
  {{- include "switchmaster.warn" (list $root (printf "%s has a required rule that selects Redis pods and sentinels alike, so the cluster can need %d nodes or zones, and pods stay Pending with fewer. Add app.kubernetes.io/component to its selector." $path $count)) }}
{{- end }}

{{- $constraints := $pods.topologySpreadConstraints }}
{{- $path = print $group ".topologySpreadConstraints" }}
{{- $rule = merge (first $own.topologySpreadConstraints) $instance }}
{{- $hard = list }}
{{- $others := list }}
{{- range $constraints }}
  {{- if ne (toString .whenUnsatisfiable) "ScheduleAnyway" }}{{ $hard = append $hard . }}{{ end }}
  {{- /* Kubernetes refuses two constraints that agree in these fields. */}}
  {{- if ne (print .topologyKey " " .whenUnsatisfiable) (print $rule.topologyKey " " $rule.whenUnsatisfiable) }}{{ $others = append $others . }}{{ end }}
{{- end }}
{{- if or (not $constraints) (include "switchmaster.lacksSpreading" (list $root $group $path $constraints $rule)) }}
  {{- $_ := set $pods "topologySpreadConstraints" (append $others $rule) }}
{{- end }}
{{- include "switchmaster.spreadOverNodes" (list $root $group (merge (last $own.topologySpreadConstraints) $instance)) }}
{{- if include "switchmaster.selectsBoth" (list $root $hard) }}
  {{- include "switchmaster.warn" (list $root (printf "%s has a required rule that selects Redis pods and sentinels alike, so it spreads only their sum, and all Redis pods can still end up together. Add app.kubernetes.io/component to its selector." $path)) }}
{{- end }}
{{- end }}

{{/*
Adds the chart's constraint for nodes, unless the user has one for these pods, or requires them to share a node with other pods.
Takes the context, the group and the constraint.
*/}}
{{- define "switchmaster.spreadOverNodes" }}
{{- $root := index . 0 }}
{{- $group := index . 1 }}
{{- $rule := index . 2 }}
{{- $pods := get $root.Values $group }}
{{- $isReplaced := false }}
{{- range ($pods.affinity.podAffinity | default dict).requiredDuringSchedulingIgnoredDuringExecution }}
  {{- if eq (toString .topologyKey) $rule.topologyKey }}{{ $isReplaced = true }}{{ end }}
{{- end }}
{{- /* Helm 3 and kubectl merge constraints by their key alone, so one that selects other pods cannot stay beside the chart's. */}}
{{- $others := list }}
{{- range $pods.topologySpreadConstraints }}
  {{- if ne (toString .topologyKey) $rule.topologyKey }}{{ $others = append $others . }}
  {{- else if include "switchmaster.selects" (list $root $group .) }}{{ $isReplaced = true }}
  {{- end }}
{{- end }}
{{- if not $isReplaced }}
  {{- $_ := set $pods "topologySpreadConstraints" (append $others $rule) }}
  {{- $_ = set $root.Switchmaster.nodeSpread $group $rule }}
{{- end }}
{{- end }}

{{/*
Raises maxSkew of that constraint to the largest number of volumes on one node, as src/cluster/skew.ts does and explains.
Takes the context and the group.
*/}}
{{- define "switchmaster.fitSkew" }}
{{- $root := index . 0 }}
{{- $component := index . 1 | replace "replica" "redis" }}
{{- $rule := get $root.Switchmaster.nodeSpread (index . 1) }}
{{- $set := include (printf "%s/%s/statefulset.yaml" $root.Template.BasePath $component) $root | trim | trimPrefix "---" | fromYaml }}
{{- $hash := toJson $set.spec.template | sha256sum | trunc 16 }}
{{- $_ := set $root.Switchmaster.templateHashes $component $hash }}

{{- $byNode := dict }}
{{- $allScheduled := true }}
{{- range $index := until (int $set.spec.replicas) }}
  {{- $pod := printf "%s-%d" $set.metadata.name $index }}
  {{- with and $set.spec.volumeClaimTemplates (lookup "v1" "PersistentVolumeClaim" $set.metadata.namespace (print "data-" $pod)) }}
    {{- $node := lookup "v1" "Pod" $set.metadata.namespace $pod | dig "spec" "nodeName" "" }}
    {{- if not $node }}{{ $allScheduled = false }}{{ end }}
    {{- with $node | default (dig "metadata" "annotations" "volume.kubernetes.io/selected-node" "" .) }}
      {{- $_ = set $byNode . (append (get $byNode . | default list) $pod) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $fullest := list }}
{{- range $node, $pods := $byNode }}{{ if gt (len $pods) (len $fullest) }}{{ $fullest = $pods }}{{ end }}{{ end }}

{{- $live := get $root.Switchmaster.live $component }}
{{- $skew := max $rule.maxSkew (len $fullest) }}
{{- if and $allScheduled (eq $hash (dig "metadata" "annotations" "switchmaster.dev/template-hash" "" $live)) }}
  {{- range $live.spec.template.spec.topologySpreadConstraints }}
    {{- if eq .topologyKey $rule.topologyKey }}{{ $skew = int64 .maxSkew }}{{ end }}
  {{- end }}
{{- end }}
{{- if and (gt $skew (int64 $rule.maxSkew)) (gt (len $fullest) 1) }}
  {{- include "switchmaster.warn" (list $root (include "switchmaster.message.podsShareNode" (list (join ", " $fullest)))) }}
{{- end }}
{{- $_ = set $rule "maxSkew" $skew }}
{{- end }}

{{/*
Warns of rules that miss the pods they were given for, unless another rule spreads the pods over the same topology. Prints
something if the chart's rule is then needed. Takes the context, the group, the value's path, its rules, and the chart's rule.
*/}}
{{- define "switchmaster.lacksSpreading" }}
{{- $root := index . 0 }}
{{- $group := index . 1 }}
{{- $ownKey := (index . 4).topologyKey }}
{{- $missed := dict }}
{{- $spread := dict }}
{{- range index . 3 }}
  {{- $_ := set (include "switchmaster.selects" (list $root $group .) | empty | ternary $missed $spread) (toString .topologyKey) true }}
{{- end }}
{{- range $key, $_ := $spread }}{{ $_ = unset $missed $key }}{{ end }}
{{- if $missed }}
  {{- $labels := list }}
  {{- range $key, $value := (index . 4).labelSelector.matchLabels }}{{ $labels = append $labels (print $key "=" $value) }}{{ end }}
  {{- $text := printf "%s has a rule for %s that does not select these pods, whose labels are %s." (index . 2) (keys $missed | sortAlpha | join " and ") (join ", " $labels) }}
  {{- if not (hasKey $spread $ownKey) }}yes
    {{- $text = printf "%s The chart keeps its own rule for %s." $text $ownKey }}
  {{- end }}
  {{- include "switchmaster.warn" (list $root $text) }}
{{- end }}
{{- end }}

{{/* Prints something if one rule selects both kinds of pod. Takes the context and the rules. */}}
{{- define "switchmaster.selectsBoth" }}
{{- $root := index . 0 }}
{{- range index . 1 }}
  {{- if and (include "switchmaster.selects" (list $root "replica" .)) (include "switchmaster.selects" (list $root "sentinel" .)) }}yes{{ end }}
{{- end }}
{{- end }}

{{/* Prints something if an affinity term or a spread constraint selects the pods of a group. Takes the context, the group and the rule. */}}
{{- define "switchmaster.selects" }}
{{- $root := index . 0 }}
{{- $rule := index . 2 }}
{{- $labels := include "switchmaster.selectorLabels" (list $root (index . 1 | replace "replica" "redis")) | fromYaml }}
{{- $labels = merge $labels (get $root.Values (index . 1)).podLabels $root.Values.commonLabels }}
{{- $selector := $rule.labelSelector | default dict }}
{{- $tests := $selector.matchExpressions | default list }}
{{- range $key, $value := $selector.matchLabels }}{{ $tests = append $tests (dict "key" $key "operator" "In" "values" (list $value)) }}{{ end }}
{{- /* An empty selector selects every pod, and a missing one none. */}}
{{- $selects := kindIs "map" $rule.labelSelector }}
{{- /* Of a namespace's labels, only its name is known here. Any other selector may include it. */}}
{{- $named := dig "matchLabels" "kubernetes.io/metadata.name" "" ($rule.namespaceSelector | default dict) }}
{{- $namespaces := append ($rule.namespaces | default list) $named | compact }}
{{- if and $namespaces (or $named (not (kindIs "map" $rule.namespaceSelector))) (not (has (include "switchmaster.namespace" $root) $namespaces)) }}
  {{- $selects = false }}
{{- end }}
{{- $namespace := include "switchmaster.namespace" $root }}
{{- range dig "matchExpressions" list ($rule.namespaceSelector | default dict) }}
  {{- $isIn := has $namespace (.values | default list) }}
  {{- $fails := get (dict "In" (not $isIn) "NotIn" $isIn) (toString .operator) }}
  {{- if and (eq (toString .key) "kubernetes.io/metadata.name") $fails (not (has $namespace ($rule.namespaces | default list))) }}{{ $selects = false }}{{ end }}
{{- end }}
{{- /* These labels get their values only in the cluster, so any test of them may pass, except a list of other pods' names. */}}
{{- $unknown := list "statefulset.kubernetes.io/pod-name" "apps.kubernetes.io/pod-index" "controller-revision-hash" }}
{{- $podName := printf "(^| )%s-%s-[0-9]+( |$)" (include "switchmaster.name" $root) (index . 1 | replace "replica" "redis") }}
{{- range $tests }}
  {{- $key := toString .key }}
  {{- $exists := hasKey $labels $key }}
  {{- $isIn := and $exists (has (get $labels $key) (toStrings (.values | default list))) }}
  {{- $passes := get (dict "In" $isIn "NotIn" (not $isIn) "Exists" $exists "DoesNotExist" (not $exists)) (toString .operator) }}
  {{- $namesOthers := and (eq $key (first $unknown)) (eq (toString .operator) "In") (not (regexMatch $podName (join " " .values))) }}
  {{- if or $namesOthers (not (or $passes (has $key $unknown))) }}{{ $selects = false }}{{ end }}
{{- end }}
{{- if $selects }}yes{{ end }}
{{- end }}
