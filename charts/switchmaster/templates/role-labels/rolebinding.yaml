{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if .Values.roleLabels.enabled }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-redis-role-labels
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "role-labels") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-redis-role-labels
subjects:
  - kind: ServiceAccount
    name: {{ $name }}-redis-role-labels
    namespace: {{ include "switchmaster.namespace" . | quote }}
{{- end }}
