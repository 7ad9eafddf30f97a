{{- /*
With a WaitForFirstConsumer StorageClass, the backup claim stays Pending until a pod mounts it, and `helm install --wait` and
Argo CD would wait for the first backup. This Job mounts it once. A Job cannot be changed, so its name ends in a hash of its pod.
*/}}
{{- define "switchmaster.bindPod" -}}
metadata: {{- include "switchmaster.metadata" (list . "backup" dict dict) | nindent 2 }}
spec:
  {{- include "switchmaster.taskPod" . | nindent 2 }}
  containers:
    - name: bind
      {{- include "switchmaster.taskContainer" . | nindent 6 }}
      command: [test, -w, /backup]
      volumeMounts: [{ name: backup, mountPath: /backup }]
  volumes:
    - name: backup
      persistentVolumeClaim:
        claimName: {{ include "switchmaster.name" . }}-redis-backup
{{- end }}

{{- include "switchmaster.init" . }}
{{- if or .Values.backup.enabled .Values.backup.s3.enabled }}
{{- $pod := include "switchmaster.bindPod" . }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "switchmaster.name" . }}-bind-backup-{{ sha256sum $pod | trunc 8 }}
  namespace: {{ include "switchmaster.namespace" . | quote }}
  {{- include "switchmaster.metadata" (list . "backup" dict dict) | nindent 2 }}
spec:
  template: {{- $pod | nindent 4 }}
{{- end }}
