apiVersion: batch/v1
kind: CronJob
metadata:
  name: redis-backup
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: backup }
spec:
  schedule: "17 3 * * *"
  startingDeadlineSeconds: 3600
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: backup }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: true
          securityContext:
            runAsNonRoot: true
            runAsUser: 999
            runAsGroup: 999
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: redis:8.0
              imagePullPolicy: IfNotPresent
              command: [sh, /backup-scripts/backup.sh]
              # What it said last outlives its pod, and its Job tells it.
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
                # How many good ones are kept.
                - { name: KEEP, value: "14" }
              resources:
                requests: { cpu: 50m, memory: 64Mi }
                limits: { memory: 128Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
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
            - { name: backup, persistentVolumeClaim: { claimName: redis-backup } }
            - { name: run, emptyDir: { medium: Memory, sizeLimit: 64Mi } }
            - { name: backup-scripts, configMap: { name: redis-backup } }
            - name: scripts
              projected:
                sources: [{ configMap: { name: redis-core-scripts } }, { configMap: { name: redis-scripts } }]
            - { name: config, configMap: { name: redis-config } }
            - { name: auth, secret: { secretName: redis-auth, optional: true, defaultMode: 288 } }
            # Where it is, the servers speak TLS.
            - { name: tls, secret: { secretName: redis-tls, optional: true, defaultMode: 288 } }
