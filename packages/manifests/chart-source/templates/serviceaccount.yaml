{{- include "switchmaster.init" . }}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "switchmaster.serviceAccountName" . | quote }}
  namespace: {{ include "switchmaster.namespace" . | quote }}
  {{- include "switchmaster.metadata" (list . "" dict .Values.serviceAccount.annotations) | nindent 2 }}
automountServiceAccountToken: {{ .Values.serviceAccount.automountServiceAccountToken }}
{{- end }}
