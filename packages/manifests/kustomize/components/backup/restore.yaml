# Never runs by itself: kubectl create job redis-restore-1 --from cronjob/redis-restore
apiVersion: batch/v1
kind: CronJob
metadata:
  name: redis-restore
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: backup }
spec:
  schedule: "0 0 1 1 *"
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
            - name: restore
              image: redis:8.0
              imagePullPolicy: IfNotPresent
              command: [sh, /backup-scripts/restore.sh]
              # What it said last outlives its pod, and its Job tells it.
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
                # Which one: the name of a file on the volume; empty means the last.
                - { name: BACKUP, value: "" }
                # "yes": into a cluster that has data, which is backed up first and then removed.
                - { name: REPLACE, value: "no" }
              resources:
                # It holds all of the data once.
                requests: { cpu: 100m, memory: 512Mi }
                limits: { memory: 512Mi }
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
