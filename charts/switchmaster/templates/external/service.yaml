{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if .Values.externalAccess.enabled }}
{{- range $index := until (int .Values.replica.replicaCount) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-redis-{{ $index }}-external
  namespace: {{ include "switchmaster.namespace" $ | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list $ "redis") | nindent 4 }}
    switchmaster.dev/external: "true"
    {{- with omit $.Values.commonLabels "switchmaster.dev/external" }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with merge (dict) $.Values.externalAccess.service.annotations $.Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $.Values.externalAccess.service.type | quote }}
  {{- with $.Values.externalAccess.service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{- toYaml . | nindent 4 }}
  {{- end }}
  publishNotReadyAddresses: true
  selector:
    {{- include "switchmaster.selectorLabels" (list $ "redis") | nindent 4 }}
    apps.kubernetes.io/pod-index: {{ $index | quote }}
  ports: [ { name: redis, port: 6379, targetPort: redis } ]
  {{- with $.Values.externalAccess.service.loadBalancerClass }}
  loadBalancerClass: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $index := until (int .Values.sentinel.replicaCount) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-sentinel-{{ $index }}-external
  namespace: {{ include "switchmaster.namespace" $ | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list $ "sentinel") | nindent 4 }}
    switchmaster.dev/external: "true"
    {{- with omit $.Values.commonLabels "switchmaster.dev/external" }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with merge (dict) $.Values.externalAccess.service.annotations $.Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $.Values.externalAccess.service.type | quote }}
  {{- with $.Values.externalAccess.service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{- toYaml . | nindent 4 }}
  {{- end }}
  publishNotReadyAddresses: true
  selector:
    {{- include "switchmaster.selectorLabels" (list $ "sentinel") | nindent 4 }}
    apps.kubernetes.io/pod-index: {{ $index | quote }}
  ports: [ { name: sentinel, port: 26379, targetPort: sentinel } ]
  {{- with $.Values.externalAccess.service.loadBalancerClass }}
  loadBalancerClass: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}
