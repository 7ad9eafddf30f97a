{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if and .Values.roleLabels.enabled .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-redis-role-labels
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "role-labels") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  podSelector:
    matchLabels:
      {{- include "switchmaster.selectorLabels" (list . "role-labels") | nindent 6 }}
  policyTypes: [ Ingress ]
{{- end }}
