{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if and (or .Values.backup.enabled .Values.backup.s3.enabled) .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-redis-backup
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "backup") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  podSelector:
    matchLabels:
      {{- include "switchmaster.selectorLabels" (list . "backup") | nindent 6 }}
  policyTypes: [ Ingress ]
{{- end }}
