{{- /* Records namespaceOverride in the release's namespace, so that a later upgrade can refuse to change it. */}}
{{- include "switchmaster.init" . }}
{{- if ne (include "switchmaster.namespace" .) .Release.Namespace }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "switchmaster.namespaceRecord" . }}
  namespace: {{ quote .Release.Namespace }}
  {{- include "switchmaster.metadata" (list . "" dict dict) | nindent 2 }}
data:
  namespace: {{ quote .Values.namespaceOverride }}
{{- end }}
