{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "switchmaster.hashedName" (list . "redis-config") }}
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    app.kubernetes.io/instance: {{ $name | quote }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with include "switchmaster.hashedAnnotations" . }}
  annotations: {{- . | nindent 4 }}
  {{- end }}
data: {{- include "switchmaster.data.redis-config" . | fromYaml | toYaml | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "switchmaster.hashedName" (list . "redis-core-scripts") }}
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    app.kubernetes.io/instance: {{ $name | quote }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with include "switchmaster.hashedAnnotations" . }}
  annotations: {{- . | nindent 4 }}
  {{- end }}
data: {{- include "switchmaster.data.redis-core-scripts" . | fromYaml | toYaml | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "switchmaster.hashedName" (list . "redis-scripts") }}
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    app.kubernetes.io/instance: {{ $name | quote }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with include "switchmaster.hashedAnnotations" . }}
  annotations: {{- . | nindent 4 }}
  {{- end }}
data: {{- include "switchmaster.data.redis-scripts" . | fromYaml | toYaml | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-redis-switches
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  hibernate: "false"
  fenced: ""
  redis-pods: {{ include "switchmaster.podCountSwitch" . | quote }}
  {{- with include "switchmaster.previousRedisConf" . }}
  previous-redis.conf: {{ quote . }}
  {{- end }}
