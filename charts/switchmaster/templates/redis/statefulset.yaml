{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-redis
  namespace: {{ include "switchmaster.namespace" . | quote }}
  labels:
    {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 4 }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations: {{- include "switchmaster.statefulSetAnnotations" (list . "redis") | nindent 4 }}
spec:
  replicas: {{ int64 .Values.replica.replicaCount }}
  serviceName: {{ $name }}-redis-headless
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  minReadySeconds: 15
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels:
      {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 8 }}
        {{- with merge (dict) .Values.replica.podLabels .Values.commonLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- if .Values.metrics.enabled }}
      {{- if .Values.tls.enabled }}
      {{- with merge (dict) .Values.replica.podAnnotations .Values.commonAnnotations (dict "prometheus.io/scrape" "true" "prometheus.io/port" "9121" "kubectl.kubernetes.io/default-container" "redis") }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- if or .Values.useHostnames .Values.tls.enabled }}
      {{- if not .Values.tls.enabled }}
      {{- with merge (dict) .Values.replica.podAnnotations .Values.commonAnnotations (dict "kubectl.kubernetes.io/default-container" "redis" "prometheus.io/scrape" "true" "prometheus.io/port" "9121") }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- else }}
      {{- with merge (dict) .Values.replica.podAnnotations .Values.commonAnnotations (dict "prometheus.io/scrape" "true" "prometheus.io/port" "9121" "kubectl.kubernetes.io/default-container" "redis") }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- else }}
      {{- if or .Values.useHostnames .Values.tls.enabled }}
      {{- with merge (dict) .Values.replica.podAnnotations .Values.commonAnnotations (dict "kubectl.kubernetes.io/default-container" "redis") }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- else }}
      {{- with merge (dict) .Values.replica.podAnnotations .Values.commonAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: {{ .Values.serviceAccount.automountServiceAccountToken }}
      enableServiceLinks: true
      securityContext:
        runAsNonRoot: true
        {{- if not .Values.userAssigned.enabled }}
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        {{- end }}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      dnsConfig:
        options:
          - { name: ndots, value: "2" }
          - { name: timeout, value: "1" }
          - { name: attempts, value: "2" }
      affinity:
        {{- if not (hasKey .Values.replica.affinity "podAntiAffinity") }}
        podAntiAffinity:
          {{- if eq .Values.podAntiAffinityPreset "hard" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 18 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "switchmaster.selectorLabels" (list . "redis") | nindent 20 }}
          {{- end }}
        {{- end }}
        {{- with .Values.replica.affinity }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      topologySpreadConstraints: {{- toYaml .Values.replica.topologySpreadConstraints | nindent 8 }}
      containers:
        {{- if and (not .Values.tls.enabled) .Values.metrics.enabled }}
        - name: exporter
          image: {{ include "switchmaster.image" (list . .Values.metrics.image) | quote }}
          imagePullPolicy: {{ .Values.metrics.image.pullPolicy }}
          env:
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_ADDR, value: "redis://127.0.0.1:6379" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_USER, value: "exporter" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_PASSWORD_FILE, value: "/run/exporter/passwords.json" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_CONFIG_COMMAND, value: "-" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_EXCLUDE_SLOWLOG_METRICS, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_EXCLUDE_LATENCY_HISTOGRAM_METRICS, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with .Values.metrics.extraEnvVars }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports: [ { name: metrics, containerPort: 9121 } ]
          livenessProbe: { httpGet: { path: /health, port: metrics }, periodSeconds: 20, timeoutSeconds: 5 }
          {{- with .Values.metrics.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts: [ { name: exporter, mountPath: /run/exporter, readOnly: true } ]
        {{- end }}
        - name: redis
          image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [ sh, /scripts/redis-start.sh ]
          env:
            {{- if .Values.tls.enabled }}
            - { name: TLS, value: required }
            {{- end }}
            {{- if or .Values.useHostnames .Values.tls.enabled }}
            - { name: ANNOUNCE, value: hostnames }
            - { name: SWITCHMASTER_HOSTS_FILE, value: /etc/hosts }
            {{- end }}
            - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
            - name: POD_NAMESPACE
              valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } }
            {{- if not (or .Values.useHostnames .Values.tls.enabled) }}
            - { name: ANNOUNCE, value: clusterip }
            {{- end }}
            - name: MEMORY_LIMIT_BYTES
              valueFrom: { resourceFieldRef: { containerName: redis, resource: limits.memory, divisor: "0" } }
            - name: SWITCHMASTER_NODE_NAME
              valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } }
            - name: SWITCHMASTER_CPU_MILLICORES
              valueFrom: { resourceFieldRef: { containerName: redis, resource: limits.cpu, divisor: 1m } }
            {{- with .Values.replica.extraEnvVars }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports: [ { name: redis, containerPort: 6379 }, { name: board, containerPort: 6380 } ]
          lifecycle: { preStop: { exec: { command: [ sh, /scripts/prestop.sh ] } } }
          livenessProbe:
            exec: { command: [ sh, /scripts/probe.sh, alive ] }
            initialDelaySeconds: 10
            periodSeconds: 20
            timeoutSeconds: 18
            failureThreshold: 3
          readinessProbe:
            exec: { command: [ sh, /scripts/probe.sh, ready ] }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          {{- with .Values.replica.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts:
            {{- if .Values.tls.enabled }}
            - { name: tls, mountPath: /tls, readOnly: true }
            - name: switchmaster-hosts
              mountPath: {{ contains "\"mountPath\":\"/etc/hosts\"" (toJson .Values.replica.extraVolumeMounts) | ternary "/unused-hosts" "/etc/hosts" }}
              subPath: hosts
            {{- end }}
            {{- if and (or .Values.useHostnames .Values.tls.enabled) (not .Values.tls.enabled) (not .Values.metrics.enabled) }}
            - name: switchmaster-hosts
              mountPath: {{ contains "\"mountPath\":\"/etc/hosts\"" (toJson .Values.replica.extraVolumeMounts) | ternary "/unused-hosts" "/etc/hosts" }}
              subPath: hosts
            {{- end }}
            {{- if .Values.metrics.enabled }}
            - { name: exporter, mountPath: /run/exporter, readOnly: true }
            {{- end }}
            {{- if and (or .Values.useHostnames .Values.tls.enabled) (not .Values.tls.enabled) .Values.metrics.enabled }}
            - name: switchmaster-hosts
              mountPath: {{ contains "\"mountPath\":\"/etc/hosts\"" (toJson .Values.replica.extraVolumeMounts) | ternary "/unused-hosts" "/etc/hosts" }}
              subPath: hosts
            {{- end }}
            - { name: data, mountPath: /data }
            - { name: run, mountPath: /run/switchmaster }
            - { name: run, mountPath: /tmp }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: config, mountPath: /config, readOnly: true }
            - { name: auth, mountPath: /auth, readOnly: true }
            {{- with .Values.replica.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with include "switchmaster.envFrom" .Values.replica }}
          envFrom: {{- . | nindent 12 }}
          {{- end }}
        {{- if and .Values.tls.enabled .Values.metrics.enabled }}
        - name: exporter
          image: {{ include "switchmaster.image" (list . .Values.metrics.image) | quote }}
          imagePullPolicy: {{ .Values.metrics.image.pullPolicy }}
          env:
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_ADDR, value: "rediss://127.0.0.1:6379" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_SKIP_TLS_VERIFICATION, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_USER, value: "exporter" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_PASSWORD_FILE, value: "/run/exporter/passwords.json" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_CONFIG_COMMAND, value: "-" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_EXCLUDE_SLOWLOG_METRICS, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with include "switchmaster.exporterVariable" (list . `{ name: REDIS_EXPORTER_EXCLUDE_LATENCY_HISTOGRAM_METRICS, value: "true" }`) | fromJsonArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            {{- with .Values.metrics.extraEnvVars }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports: [ { name: metrics, containerPort: 9121 } ]
          livenessProbe: { httpGet: { path: /health, port: metrics }, periodSeconds: 20, timeoutSeconds: 5 }
          {{- with .Values.metrics.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts: [ { name: exporter, mountPath: /run/exporter, readOnly: true } ]
        {{- end }}
        {{- with .Values.replica.sidecars }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- if .Values.tls.enabled }}
        - name: tls
          secret:
            {{- include "switchmaster.tlsSecret" . | nindent 12 }}
            optional: true
            defaultMode: 288
        - { name: switchmaster-hosts, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
        {{- end }}
        {{- if and (or .Values.useHostnames .Values.tls.enabled) (not .Values.tls.enabled) (not .Values.metrics.enabled) }}
        - { name: switchmaster-hosts, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
        {{- end }}
        {{- if .Values.metrics.enabled }}
        - { name: exporter, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
        {{- end }}
        {{- if and (or .Values.useHostnames .Values.tls.enabled) (not .Values.tls.enabled) .Values.metrics.enabled }}
        - { name: switchmaster-hosts, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
        {{- end }}
        - { name: run, emptyDir: { medium: Memory, sizeLimit: 64Mi } }
        - name: scripts
          projected:
            sources:
              - configMap:
                  name: {{ include "switchmaster.hashedName" (list . "redis-core-scripts") }}
              - configMap:
                  name: {{ include "switchmaster.hashedName" (list . "redis-scripts") }}
        - name: config
          projected:
            sources:
              - configMap:
                  name: {{ include "switchmaster.hashedName" (list . "redis-config") }}
              - configMap:
                  name: {{ $name }}-redis-switches
                  optional: true
        - name: auth
          secret:
            {{- include "switchmaster.authSecretWithUsers" . | nindent 12 }}
            optional: true
            defaultMode: 288
        {{- if .Values.cache.enabled }}
        - { name: data, emptyDir: {} }
        {{- end }}
        {{- with .Values.replica.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.replica.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.replica.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.replica.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with .Values.replica.schedulerName }}
      schedulerName: {{ quote . }}
      {{- end }}
      {{- with .Values.replica.hostAliases }}
      hostAliases: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with include "switchmaster.imagePullSecrets" . }}
      imagePullSecrets: {{- . | nindent 8 }}
      {{- end }}
      {{- with include "switchmaster.serviceAccountName" . }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- if or .Values.useHostnames .Values.tls.enabled }}
      initContainers:
        {{- if and (not .Values.tls.enabled) .Values.metrics.enabled }}
        - name: exporter-password
          image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env: [ { name: RUN_DIR, value: /run/exporter } ]
          resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts:
            - { name: exporter, mountPath: /run/exporter }
            - { name: scripts, mountPath: /scripts, readOnly: true }
          command: [ sh, /scripts/exporter-password.sh, "127.0.0.1:6379" ]
        {{- end }}
        - name: switchmaster-hosts
          image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [ sh, "-c", umask 002 && cat /etc/hosts >/copy/hosts ]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts: [ { name: switchmaster-hosts, mountPath: /copy } ]
          {{- if not (deepEqual .Values.replica.resources (get .Switchmaster.rules.values "replica.resources").default) }}
          resources: {{- toYaml .Values.replica.resources | nindent 12 }}
          {{- else }}
          resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { cpu: 50m, memory: 64Mi } }
          {{- end }}
        {{- if and .Values.tls.enabled .Values.metrics.enabled }}
        - name: exporter-password
          image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env: [ { name: RUN_DIR, value: /run/exporter } ]
          resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts:
            - { name: exporter, mountPath: /run/exporter }
            - { name: scripts, mountPath: /scripts, readOnly: true }
          command: [ sh, /scripts/exporter-password.sh, "127.0.0.1:6379" ]
        {{- end }}
        {{- with .Values.replica.initContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- else }}
      {{- if .Values.metrics.enabled }}
      initContainers:
        - name: exporter-password
          image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env: [ { name: RUN_DIR, value: /run/exporter } ]
          resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 64Mi } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          volumeMounts:
            - { name: exporter, mountPath: /run/exporter }
            - { name: scripts, mountPath: /scripts, readOnly: true }
          command: [ sh, /scripts/exporter-password.sh, "127.0.0.1:6379" ]
        {{- with .Values.replica.initContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- else }}
      {{- with .Values.replica.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- end }}
  {{- if not .Values.cache.enabled }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/instance: {{ $name | quote }}
      spec:
        accessModes: [ ReadWriteOnce ]
        resources:
          requests:
            storage: {{ .Values.persistence.size | quote }}
        volumeMode: Filesystem
        {{- with include "switchmaster.storageClass" (list . "redis") }}
        storageClassName: {{- . | nindent 10 }}
        {{- end }}
      status: { phase: Pending }
  {{- end }}
