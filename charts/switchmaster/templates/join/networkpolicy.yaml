{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if and .Values.join .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-redis-join
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  podSelector:
    matchLabels:
      {{- include "switchmaster.selectorLabels" (list . "") | nindent 6 }}
    matchExpressions: [ { key: app.kubernetes.io/component, operator: In, values: [ redis, sentinel ] } ]
  policyTypes: [ Ingress, Egress ]
  {{- with include "switchmaster.ingressFrom" .Values.networkPolicy.joinFrom | fromJsonArray }}
  ingress: {{- toYaml . | nindent 4 }}
  {{- end }}
  egress: [ { ports: [ { port: 6379, protocol: TCP }, { port: 26379, protocol: TCP } ] } ]
{{- end }}
