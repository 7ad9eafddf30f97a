{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-redis-sentinel
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "sentinel") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    {{- include "switchmaster.selectorLabels" (list . "sentinel") | nindent 4 }}
  ports: [ { name: sentinel, port: 26379, targetPort: sentinel } ]
{{- range $index := until (int .Values.sentinel.replicaCount) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-sentinel-{{ $index }}
  namespace: {{ include "switchmaster.namespace" $ | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list $ "sentinel") | nindent 4 }}
    {{- with $.Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with $.Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "switchmaster.selectorLabels" (list $ "sentinel") | nindent 4 }}
    apps.kubernetes.io/pod-index: {{ $index | quote }}
  ports: [ { name: sentinel, port: 26379, targetPort: sentinel } ]
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-sentinel-headless
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "sentinel") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "switchmaster.selectorLabels" (list . "sentinel") | nindent 4 }}
  ports: [ { name: sentinel, port: 26379, targetPort: sentinel } ]
