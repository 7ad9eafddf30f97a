{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- $namespace := include "switchmaster.namespace" . }}
{{- $monitor := .Values.metrics.serviceMonitor }}
{{- if $monitor.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-redis-metrics
  namespace: {{ quote $namespace }}
  {{- include "switchmaster.metadata" (list . "metrics" dict dict) | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  # Only the Redis and sentinel pods have a port with this name.
  selector: {{- include "switchmaster.selectorLabels" (list . "") | nindent 4 }}
  ports: [{ name: metrics, port: 9121, targetPort: metrics }]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}-redis
  namespace: {{ $monitor.namespace | default $namespace | quote }}
  {{- include "switchmaster.metadata" (list . "" $monitor.additionalLabels dict) | nindent 2 }}
spec:
  namespaceSelector:
    matchNames: [{{ quote $namespace }}]
  selector:
    matchLabels: {{- include "switchmaster.selectorLabels" (list . "metrics") | nindent 6 }}
  endpoints:
    - port: metrics
      {{- range $field := list "interval" "scrapeTimeout" "honorLabels" "metricRelabelings" }}
      {{- with get $monitor $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      relabelings:
        # The alerts distinguish clusters by this label.
        - { targetLabel: cluster, replacement: {{ quote $name }} }
        - { sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: node }
        {{- with $monitor.relabelings }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
