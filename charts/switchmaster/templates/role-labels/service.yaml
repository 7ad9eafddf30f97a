{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if .Values.roleLabels.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-redis-ro
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 4 }}
    switchmaster.dev/role: replica
  ports: [ { name: redis, port: 6379, targetPort: redis } ]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-redis-rw
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 4 }}
    switchmaster.dev/role: master
  ports: [ { name: redis, port: 6379, targetPort: redis } ]
{{- end }}
