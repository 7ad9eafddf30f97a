{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- $rule := .Values.metrics.prometheusRule }}
{{- if $rule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}-redis
  namespace: {{ $rule.namespace | default (include "switchmaster.namespace" .) | quote }}
  {{- include "switchmaster.metadata" (list . "" $rule.additionalLabels dict) | nindent 2 }}
spec:
  groups:
    {{- (.Files.Get "files/components/metrics/alerts.yaml" | fromYaml).groups | toYaml | nindent 4 }}
    {{- with $rule.rules }}
    - name: {{ $name }}-extra
      rules: {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}
