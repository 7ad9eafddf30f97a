{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- if or .Values.backup.enabled .Values.backup.s3.enabled }}
---
apiVersion: batch/v1
kind: CronJob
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
  schedule: {{ .Values.backup.schedule | quote }}
  startingDeadlineSeconds: 3600
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels:
            {{- include "switchmaster.selectorLabels" (list . "backup") | nindent 12 }}
            {{- with .Values.commonLabels }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.commonAnnotations }}
          annotations: {{- toYaml . | nindent 12 }}
          {{- end }}
        spec:
          {{- if .Values.backup.s3.enabled }}
          restartPolicy: OnFailure
          {{- else }}
          restartPolicy: Never
          {{- end }}
          automountServiceAccountToken: false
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
          containers:
            {{- if .Values.backup.s3.enabled }}
            - name: upload
              image: {{ include "switchmaster.registry" . }}rclone/rclone:1.75
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command: [ sh, /backup-scripts/upload.sh ]
              terminationMessagePolicy: FallbackToLogsOnError
              envFrom:
                - secretRef:
                    name: {{ .Values.backup.s3.existingSecret | quote }}
              env: [ { name: KEEP_FOR, value: "90d" } ]
              resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 256Mi } }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ ALL ] }
              volumeMounts:
                - { name: backup, mountPath: /backup }
                - { name: run, mountPath: /tmp }
                - { name: s3-scripts, mountPath: /backup-scripts, readOnly: true }
            {{- else }}
            - name: backup
              image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command: [ sh, /backup-scripts/backup.sh ]
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
                - { name: KEEP, value: "14" }
              resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ ALL ] }
              volumeMounts:
                - { name: backup, mountPath: /backup }
                - { name: run, mountPath: /run/switchmaster }
                - { name: run, mountPath: /tmp }
                - { name: backup-scripts, mountPath: /backup-scripts, readOnly: true }
                - { name: scripts, mountPath: /scripts, readOnly: true }
                - { name: config, mountPath: /config, readOnly: true }
                - { name: auth, mountPath: /auth, readOnly: true }
                - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
          volumes:
            {{- if .Values.backup.s3.enabled }}
            - name: s3-scripts
              configMap:
                name: {{ include "switchmaster.hashedName" (list . "redis-backup-s3") }}
            {{- end }}
            - name: backup
              persistentVolumeClaim:
                claimName: {{ $name }}-redis-backup
            - { name: run, emptyDir: { medium: Memory, sizeLimit: 64Mi } }
            - name: backup-scripts
              configMap:
                name: {{ include "switchmaster.hashedName" (list . "redis-backup") }}
            - name: scripts
              projected:
                sources:
                  - configMap:
                      name: {{ include "switchmaster.hashedName" (list . "redis-core-scripts") }}
                  - configMap:
                      name: {{ include "switchmaster.hashedName" (list . "redis-scripts") }}
            - name: config
              configMap:
                name: {{ include "switchmaster.hashedName" (list . "redis-config") }}
            - name: auth
              secret:
                {{- include "switchmaster.authSecretWithUsers" . | nindent 16 }}
                optional: true
                defaultMode: 288
            - name: tls
              secret:
                {{- include "switchmaster.tlsSecret" . | nindent 16 }}
                optional: true
                defaultMode: 288
          {{- with include "switchmaster.imagePullSecrets" . }}
          imagePullSecrets: {{- . | nindent 12 }}
          {{- end }}
          {{- with include "switchmaster.serviceAccountName" . }}
          serviceAccountName: {{ quote . }}
          {{- end }}
          {{- with .Values.replica.tolerations }}
          tolerations: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- if .Values.backup.s3.enabled }}
          initContainers:
            - name: backup
              image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command: [ sh, /backup-scripts/backup.sh ]
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
                - { name: KEEP, value: "14" }
              resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ ALL ] }
              volumeMounts:
                - { name: backup, mountPath: /backup }
                - { name: run, mountPath: /run/switchmaster }
                - { name: run, mountPath: /tmp }
                - { name: backup-scripts, mountPath: /backup-scripts, readOnly: true }
                - { name: scripts, mountPath: /scripts, readOnly: true }
                - { name: config, mountPath: /config, readOnly: true }
                - { name: auth, mountPath: /auth, readOnly: true }
                - { name: tls, mountPath: /tls, readOnly: true }
          {{- end }}
    metadata:
      labels:
        app.kubernetes.io/instance: {{ $name | quote }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-redis-restore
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
  schedule: 0 0 1 1 *
  suspend: true
  startingDeadlineSeconds: 3600
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            {{- include "switchmaster.selectorLabels" (list . "backup") | nindent 12 }}
            {{- with .Values.commonLabels }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.commonAnnotations }}
          annotations: {{- toYaml . | nindent 12 }}
          {{- end }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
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
          containers:
            - name: restore
              image: {{ include "switchmaster.image" (list . .Values.image) | quote }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command: [ sh, /backup-scripts/restore.sh ]
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
                - { name: BACKUP, value: "" }
                - { name: REPLACE, value: "no" }
              {{- with .Values.backup.restoreResources }}
              resources: {{- toYaml . | nindent 16 }}
              {{- end }}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ ALL ] }
              volumeMounts:
                - { name: backup, mountPath: /backup }
                - { name: run, mountPath: /run/switchmaster }
                - { name: run, mountPath: /tmp }
                - { name: backup-scripts, mountPath: /backup-scripts, readOnly: true }
                - { name: scripts, mountPath: /scripts, readOnly: true }
                - { name: config, mountPath: /config, readOnly: true }
                - { name: auth, mountPath: /auth, readOnly: true }
                - { name: tls, mountPath: /tls, readOnly: true }
          volumes:
            {{- if .Values.backup.s3.enabled }}
            - name: s3-scripts
              configMap:
                name: {{ include "switchmaster.hashedName" (list . "redis-backup-s3") }}
            {{- end }}
            - name: backup
              persistentVolumeClaim:
                claimName: {{ $name }}-redis-backup
            - { name: run, emptyDir: { medium: Memory, sizeLimit: 64Mi } }
            - name: backup-scripts
              configMap:
                name: {{ include "switchmaster.hashedName" (list . "redis-backup") }}
            - name: scripts
              projected:
                sources:
                  - configMap:
                      name: {{ include "switchmaster.hashedName" (list . "redis-core-scripts") }}
                  - configMap:
                      name: {{ include "switchmaster.hashedName" (list . "redis-scripts") }}
            - name: config
              configMap:
                name: {{ include "switchmaster.hashedName" (list . "redis-config") }}
            - name: auth
              secret:
                {{- include "switchmaster.authSecretWithUsers" . | nindent 16 }}
                optional: true
                defaultMode: 288
            - name: tls
              secret:
                {{- include "switchmaster.tlsSecret" . | nindent 16 }}
                optional: true
                defaultMode: 288
          {{- with include "switchmaster.imagePullSecrets" . }}
          imagePullSecrets: {{- . | nindent 12 }}
          {{- end }}
          {{- with include "switchmaster.serviceAccountName" . }}
          serviceAccountName: {{ quote . }}
          {{- end }}
          {{- with .Values.replica.tolerations }}
          tolerations: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- if .Values.backup.s3.enabled }}
          initContainers:
            - name: download
              image: {{ include "switchmaster.registry" . }}rclone/rclone:1.75
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command: [ sh, /backup-scripts/download.sh ]
              terminationMessagePolicy: FallbackToLogsOnError
              envFrom:
                - secretRef:
                    name: {{ .Values.backup.s3.existingSecret | quote }}
              env: [ { name: BACKUP, value: "" } ]
              resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 256Mi } }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ ALL ] }
              volumeMounts:
                - { name: backup, mountPath: /backup }
                - { name: run, mountPath: /tmp }
                - { name: s3-scripts, mountPath: /backup-scripts, readOnly: true }
          {{- end }}
    metadata:
      labels:
        app.kubernetes.io/instance: {{ $name | quote }}
{{- end }}
