{{- /* The ConfigMaps of the previous revision, and during an unfinished rollout also those before it (_previous.tpl). */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- $live := .Switchmaster.live }}
{{- if $live.redis }}
{{- $isRollingOut := or (include "switchmaster.isRollingOut" $live.redis) (include "switchmaster.isRollingOut" $live.sentinel) }}
{{- range (lookup "v1" "ConfigMap" (include "switchmaster.namespace" .) "").items }}
{{- $annotations := .metadata.annotations | default dict }}
{{- $kind := regexReplaceAll (printf "^%s-(.+)-[a-z0-9]{10}$" $name) .metadata.name "${1}" }}
{{- if and
  (has $kind $.Switchmaster.rules.hashedConfigMaps)
  (ne $kind .metadata.name)
  (eq (dig "labels" "app.kubernetes.io/instance" "" .metadata) $name)
  (eq (get $annotations "meta.helm.sh/release-name") $.Release.Name)
  (eq (get $annotations "meta.helm.sh/release-namespace") $.Release.Namespace)
  (or $isRollingOut (not (hasKey $annotations "switchmaster.dev/superseded"))) }}
{{- if ne .metadata.name (include "switchmaster.hashedName" (list $ $kind)) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .metadata.name }}
  namespace: {{ quote .metadata.namespace }}
  labels: {{- toYaml .metadata.labels | nindent 4 }}
  annotations: {{- merge (dict "switchmaster.dev/superseded" "true") $.Values.commonAnnotations | toYaml | nindent 4 }}
data: {{- toYaml .data | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
