{{- /* The ConfigMaps of the previous revision, and during an unfinished rollout also those before it (_previous.tpl). */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- $live := .Switchmaster.live }}
{{- if $live.redis }}
{{- $isRollingOut := or (include "switchmaster.isRollingOut" $live.redis) (include "switchmaster.isRollingOut" $live.sentinel) }}
{{- /* Helm 3 leaves the annotation on a ConfigMap that comes back into use after a failed upgrade, so the pods' volumes count too. */}}
{{- $mounted := dig "spec" "template" "spec" "volumes" (list) $live.redis | toJson }}
{{- range (lookup "v1" "ConfigMap" (include "switchmaster.namespace" .) "").items }}
{{- $annotations := .metadata.annotations | default dict }}
{{- $kind := regexReplaceAll (printf "^%s-(.+)-[a-z0-9]{10}$" $name) .metadata.name "${1}" }}
{{- if and
  (has $kind $.Switchmaster.rules.hashedConfigMaps)
  (ne $kind .metadata.name)
  (eq (dig "labels" "app.kubernetes.io/instance" "" .metadata) $name)
  (eq (get $annotations "meta.helm.sh/release-name") $.Release.Name)
  (eq (get $annotations "meta.helm.sh/release-namespace") $.Release.Namespace)
  (or $isRollingOut (contains (quote .metadata.name) $mounted) (not (hasKey $annotations "switchmaster.dev/superseded"))) }}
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
