{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if .Values.roleLabels.enabled }}
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 1
  selector:
    matchLabels:
      {{- include "switchmaster.selectorLabels" (list . "role-labels") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "switchmaster.selectorLabels" (list . "role-labels") | nindent 8 }}
        {{- with .Values.commonLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.commonAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ $name }}-redis-role-labels
      enableServiceLinks: true
      securityContext:
        runAsNonRoot: true
        {{- if not .Values.userAssigned.enabled }}
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        {{- end }}
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: role-labels
          image: {{ include "switchmaster.registry" . }}node:26-slim
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [ node, /scripts/role-labels.mjs ]
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
            - { name: NODE_EXTRA_CA_CERTS, value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt }
          ports: [ { name: health, containerPort: 8080 } ]
          livenessProbe: { httpGet: { path: /alive, port: health }, periodSeconds: 20, timeoutSeconds: 5 }
          readinessProbe: { httpGet: { path: /ready, port: health }, periodSeconds: 5, timeoutSeconds: 5 }
          resources: { requests: { cpu: 20m, memory: 64Mi }, limits: { memory: 128Mi } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts:
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: config, mountPath: /config, readOnly: true }
            - { name: auth, mountPath: /auth, readOnly: true }
      volumes:
        - name: scripts
          configMap:
            name: {{ include "switchmaster.hashedName" (list . "redis-role-labels") }}
        - name: config
          configMap:
            name: {{ include "switchmaster.hashedName" (list . "redis-config") }}
        - name: auth
          secret:
            {{- include "switchmaster.authSecret" . | nindent 12 }}
            defaultMode: 288
      {{- with include "switchmaster.imagePullSecrets" . }}
      imagePullSecrets: {{- . | nindent 8 }}
      {{- end }}
      {{- with .Values.replica.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
