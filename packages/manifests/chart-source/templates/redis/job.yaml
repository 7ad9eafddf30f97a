{{- /*
Runs files/scale-to-one.sh when the release goes down to one Redis pod, or, without `lookup`, whenever it has one. It is no hook: one
before the upgrade would act even if the upgrade then failed, and one after it would wait for the rollout. A Job runs once and cannot
be changed, so its name ends in a hash of its pod and the revision.
*/}}
{{- define "switchmaster.scalePod" -}}
{{- $name := include "switchmaster.name" . -}}
metadata: {{- include "switchmaster.metadata" (list . "scale" dict dict) | nindent 2 }}
spec:
  {{- include "switchmaster.taskPod" . | nindent 2 }}
  containers:
    - name: scale
      {{- include "switchmaster.taskContainer" . | nindent 6 }}
      command: [sh, -c, {{ .Files.Get "files/scale-to-one.sh" | toJson }}]
      env:
        - { name: HOST, value: {{ $name }}-redis-0 }
        - { name: REDIS_PODS, valueFrom: { configMapKeyRef: { name: {{ $name }}-redis-switches, key: redis-pods } } }
  {{- include "switchmaster.taskCredentials" . | indent 2 }}
{{- end }}

{{- include "switchmaster.init" . }}
{{- $live := .Switchmaster.live }}
{{- $hadMore := or (not $live.isVisible) (gt (dig "spec" "replicas" 0 $live.redis | int) 1) }}
{{- if and (eq (int .Values.replica.replicaCount) 1) $hadMore (not .Values.cache.enabled) }}
{{- $pod := include "switchmaster.scalePod" . }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "switchmaster.name" . }}-scale-{{ print $pod .Release.Revision | sha256sum | trunc 8 }}
  namespace: {{ include "switchmaster.namespace" . | quote }}
  {{- include "switchmaster.metadata" (list . "scale" dict dict) | nindent 2 }}
spec:
  template: {{- $pod | nindent 4 }}
{{- end }}
