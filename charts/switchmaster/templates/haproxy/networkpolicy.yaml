{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if and .Values.haproxy.enabled .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-redis-haproxy
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "haproxy") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  podSelector:
    matchLabels:
      {{- include "switchmaster.selectorLabels" (list . "haproxy") | nindent 6 }}
  policyTypes: [ Ingress, Egress ]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "switchmaster.selectorLabels" (list . "") | nindent 14 }}
        - { podSelector: { matchExpressions: [ { key: redis-client, operator: In, values: [ "true" ] } ] } }
      ports: [ { port: 6379, protocol: TCP } ]
  egress:
    - to:
        - podSelector:
            matchLabels:
              {{- include "switchmaster.selectorLabels" (list . "") | nindent 14 }}
      ports: [ { port: 6379, protocol: TCP }, { port: 26379, protocol: TCP } ]
    - { ports: [ { port: 53, protocol: UDP }, { port: 53, protocol: TCP } ] }
{{- end }}
