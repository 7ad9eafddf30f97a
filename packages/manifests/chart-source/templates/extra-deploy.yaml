{{- include "switchmaster.init" . }}
{{- range include "switchmaster.extraObjects" .Values.extraDeploy | fromJsonArray }}
---
{{ toYaml . }}
{{- end }}
