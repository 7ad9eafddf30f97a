{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if .Values.metrics.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-redis-alerts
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
  alerts.yaml: {{ .Files.Get "files/components/metrics/alerts.yaml" | toJson }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-redis-dashboard
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "") | nindent 4 }}
    grafana_dashboard: "1"
    {{- with omit .Values.commonLabels "grafana_dashboard" }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  dashboard.json: {{ .Files.Get "files/components/metrics/dashboard.json" | toJson }}
{{- end }}
