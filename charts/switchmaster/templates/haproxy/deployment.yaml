{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if .Values.haproxy.enabled }}
---
apiVersion: apps/v1
kind: Deployment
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
  replicas: 2
  selector:
    matchLabels:
      {{- include "switchmaster.selectorLabels" (list . "haproxy") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "switchmaster.selectorLabels" (list . "haproxy") | nindent 8 }}
        {{- with .Values.commonLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.commonAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: true
      securityContext:
        runAsNonRoot: true
        {{- if not .Values.userAssigned.enabled }}
        runAsUser: 99
        runAsGroup: 99
        fsGroup: 99
        {{- end }}
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "switchmaster.selectorLabels" (list . "haproxy") | nindent 20 }}
      containers:
        - name: haproxy
          image: {{ include "switchmaster.registry" . }}haproxy:3.0
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [ sh, /scripts/haproxy.sh ]
          env: [ { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } } ]
          ports: [ { name: redis, containerPort: 6379 }, { name: health, containerPort: 8080 } ]
          readinessProbe:
            httpGet: { path: /master, port: health }
            initialDelaySeconds: 5
            periodSeconds: 5
          livenessProbe: { httpGet: { path: /alive, port: health }, periodSeconds: 10, failureThreshold: 6 }
          resources: { requests: { cpu: 20m, memory: 64Mi }, limits: { memory: 128Mi } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts:
            - { name: run, mountPath: /run/haproxy }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: config, mountPath: /config, readOnly: true }
            - { name: auth, mountPath: /auth, readOnly: true }
      volumes:
        - { name: run, emptyDir: { medium: Memory, sizeLimit: 16Mi } }
        - name: scripts
          configMap:
            name: {{ include "switchmaster.hashedName" (list . "redis-haproxy") }}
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
