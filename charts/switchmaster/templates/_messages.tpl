{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}

{{- define "switchmaster.message.secretLacksKeys" -}}
The Secret {{ index . 0 }} in the namespace {{ index . 1 }} has no key {{ index . 2 }}: add it first.
{{- end }}

{{- define "switchmaster.message.dataUnreadable" -}}
StatefulSet {{ index . 0 }} runs {{ index . 1 }}, whose data {{ index . 2 }} cannot read: its pods would stay empty. Stay with that version or a later one, or start a second cluster and copy the keys.
{{- end }}

{{- define "switchmaster.message.passwordComesOrGoes" -}}
In the cluster in {{ index . 0 }} there would be a password where there is none, or none where there is one (Secret {{ index . 1 }}): its pods can take in another one while they run, and not that. Hibernate it first (docs/operations.md), or {{ index . 2 }}.
{{- end }}

{{- define "switchmaster.message.storageClassChanges" -}}
The volumes of StatefulSet {{ index . 0 }} are of {{ index . 1 }}, and Kubernetes cannot change that to {{ index . 2 }}. Leave it as it is, or start a second cluster and move over (docs/migration.md).
{{- end }}
