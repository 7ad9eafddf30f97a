{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if .Values.haproxy.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "switchmaster.hashedName" (list . "redis-haproxy") }}
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    app.kubernetes.io/instance: {{ $name | quote }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with include "switchmaster.hashedAnnotations" . }}
  annotations: {{- . | nindent 4 }}
  {{- end }}
data: {{- include "switchmaster.data.redis-haproxy" . | fromYaml | toYaml | nindent 2 }}
{{- end }}
