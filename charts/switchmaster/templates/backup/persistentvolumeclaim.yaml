{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if or .Values.backup.enabled .Values.backup.s3.enabled }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-redis-backup
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "backup") | nindent 4 }}
    switchmaster.dev/backups: "true"
    {{- with omit .Values.commonLabels "switchmaster.dev/backups" }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with merge (dict "helm.sh/resource-policy" "keep") .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  accessModes: [ ReadWriteOnce ]
  resources:
    requests:
      storage: {{ .Values.backup.size | quote }}
  {{- with include "switchmaster.storageClass" (list . "backup") }}
  storageClassName: {{- . | nindent 4 }}
  {{- end }}
{{- end }}
