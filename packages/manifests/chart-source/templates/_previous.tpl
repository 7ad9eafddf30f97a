{{/*
A pod that a rollout has not reached mounts the ConfigMaps of its own revision, so they must outlive the upgrade. A release therefore
includes the previous ones, as `lookup` finds them. Helm then deletes them at a later upgrade or at uninstall.
*/}}

{{/* Prints something if a live StatefulSet may still have pods of an earlier revision. */}}
{{- define "switchmaster.isRollingOut" }}
{{- $status := .status | default dict }}
{{- if or
  (ne (toString $status.currentRevision) (toString $status.updateRevision))
  (lt (int $status.updatedReplicas) (int $status.replicas))
  (lt (int $status.observedGeneration) (int (dig "metadata" "generation" 0 .))) }}yes{{ end }}
{{- end }}

{{/*
The annotations of a ConfigMap with a hash in its name. Without `lookup`, they ask the deploying tool not to delete it early. With
`lookup` they are left out, because Helm 3 cannot roll back to a revision whose ConfigMap it has kept but no longer lists.
*/}}
{{- define "switchmaster.hashedAnnotations" }}
{{- $own := dict }}
{{- if not .Switchmaster.live.isVisible }}
  {{- $own = dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "PruneLast=true" }}
{{- end }}
{{- with merge (dict) .Values.commonAnnotations $own }}{{ toYaml . }}{{ end }}
{{- end }}

{{/*
The redis.conf of the last finished rollout, for a pod that cannot use the new one and has no copy on its volume (scripts/own-settings.sh).
The comment keeps the key from being empty.
*/}}
{{- define "switchmaster.previousRedisConf" }}
{{- with .Switchmaster.live.redis }}
  {{- if include "switchmaster.isRollingOut" . }}
    {{- $switches := lookup "v1" "ConfigMap" .metadata.namespace (print .metadata.name "-switches") }}
    {{- dig "data" "previous-redis.conf" "" $switches }}
  {{- else }}
    {{- with include "switchmaster.liveConfig" $ | fromJson }}{{ printf "# The previous settings.\n%s" (get . "redis.conf") }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}
