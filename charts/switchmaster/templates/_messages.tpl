{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}

{{- define "switchmaster.message.secretLacksKeys" -}}
The Secret {{ index . 0 }} in the namespace {{ index . 1 }} has no key {{ index . 2 }}: add it first.
{{- end }}

{{- define "switchmaster.message.secretLacksUsers" -}}
The Secret {{ index . 0 }} has no key {{ index . 1 }}, so applications still need an administrator's password. Add a random password there, and the running pods create its user without a restart.
{{- end }}

{{- define "switchmaster.message.passwordIsEmpty" -}}
The key {{ index . 2 }} of the Secret {{ index . 0 }} in the namespace {{ index . 1 }} is empty: give it a password{{ index . 3 }}.
{{- end }}

{{- define "switchmaster.message.passwordIsAdministrators" -}}
The key {{ index . 1 }} of the Secret {{ index . 0 }} has an administrator's password, which would give that user full access: choose another one.
{{- end }}

{{- define "switchmaster.message.dataUnreadable" -}}
StatefulSet {{ index . 0 }} runs {{ index . 1 }}, whose data {{ index . 2 }} cannot read, so the new pods would stay empty. Use that version or a later one, or start a second cluster and copy the keys.
{{- end }}

{{- define "switchmaster.message.passwordComesOrGoes" -}}
This change would turn authentication on or off for the cluster in {{ index . 0 }} (Secret {{ index . 1 }}). Running pods can only switch from one password to another. Hibernate it first (docs/maintenance.md), or {{ index . 2 }}.
{{- end }}

{{- define "switchmaster.message.storageClassChanges" -}}
The volumes of StatefulSet {{ index . 0 }} use {{ index . 1 }}, and Kubernetes cannot change that to {{ index . 2 }}. Keep the class, or start a second cluster and migrate to it (docs/existing-cluster.md).
{{- end }}

{{- define "switchmaster.message.podsShareNode" -}}
The pods {{ index . 0 }} share a node. They may stay there, because their volumes may be unable to move. If you have another node, separate them (docs/runbook.md#pods-share-a-node).
{{- end }}
