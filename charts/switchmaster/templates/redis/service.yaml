{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- range $index := until (int (max 5 .Values.replica.replicaCount)) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-redis-{{ $index }}
  namespace: {{ include "switchmaster.namespace" $ | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list $ "redis") | nindent 4 }}
    {{- with $.Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with $.Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "switchmaster.selectorLabels" (list $ "redis") | nindent 4 }}
    apps.kubernetes.io/pod-index: {{ $index | quote }}
  ports: [ { name: redis, port: 6379, targetPort: redis }, { name: board, port: 6380, targetPort: board } ]
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-redis-headless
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
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 4 }}
  ports: [ { name: redis, port: 6379, targetPort: redis } ]
