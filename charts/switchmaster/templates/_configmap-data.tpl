{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}

{{- define "switchmaster.data.redis-config" }}
master-name: {{ .Values.sentinel.masterSet | quote }}
replicas: {{ gt (int .Values.replica.replicaCount) 5 | ternary (int .Values.replica.replicaCount) 3 | quote }}
sentinels: {{ .Values.sentinel.replicaCount | quote }}
down-after-ms: {{ int64 .Values.sentinel.downAfterMilliseconds | quote }}
failover-timeout-ms: {{ int64 .Values.sentinel.failoverTimeout | quote }}
failover-hook: {{ .Values.sentinel.failoverHook | quote }}
auth: {{ include "switchmaster.authMode" . }}
{{- if .Values.cache.enabled }}
defaults.conf: {{ .Files.Get "files/components/cache/defaults.conf" | toJson }}
{{- else }}
defaults.conf: {{ .Files.Get "files/base/defaults.conf" | toJson }}
{{- end }}
sentinel.conf: {{ .Files.Get "files/base/sentinel.conf" | toJson }}
{{- with .Values.join }}
join: {{ quote . }}
{{- end }}
{{- with include "switchmaster.users" . }}
users: {{ quote . }}
{{- end }}
{{- with include "switchmaster.awaitSeconds" . }}
await-seconds: {{ quote . }}
{{- end }}
{{- with include "switchmaster.redisConf" . }}
redis.conf: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with include "switchmaster.externalAddresses" . | fromYaml }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- if .Values.cache.enabled }}
yield-seconds: "45"
{{- end }}
{{- end }}

{{- define "switchmaster.data.redis-core-scripts" }}
core-copies.sh: {{ .Files.Get "files/base/scripts/core-copies.sh" | toJson }}
core-data.sh: {{ .Files.Get "files/base/scripts/core-data.sh" | toJson }}
core-discovery.sh: {{ .Files.Get "files/base/scripts/core-discovery.sh" | toJson }}
core-disk.sh: {{ .Files.Get "files/base/scripts/core-disk.sh" | toJson }}
core-clients.sh: {{ .Files.Get "files/base/scripts/core-clients.sh" | toJson }}
core-election.sh: {{ .Files.Get "files/base/scripts/core-election.sh" | toJson }}
core-failover.sh: {{ .Files.Get "files/base/scripts/core-failover.sh" | toJson }}
core-memory.sh: {{ .Files.Get "files/base/scripts/core-memory.sh" | toJson }}
core-persistence.sh: {{ .Files.Get "files/base/scripts/core-persistence.sh" | toJson }}
core-position.sh: {{ .Files.Get "files/base/scripts/core-position.sh" | toJson }}
core-process.sh: {{ .Files.Get "files/base/scripts/core-process.sh" | toJson }}
core-startup.sh: {{ .Files.Get "files/base/scripts/core-startup.sh" | toJson }}
core-switchover.sh: {{ .Files.Get "files/base/scripts/core-switchover.sh" | toJson }}
core.sh: {{ .Files.Get "files/base/scripts/core.sh" | toJson }}
{{- end }}

{{- define "switchmaster.data.redis-scripts" }}
bootstrap.sh: {{ .Files.Get "files/base/scripts/bootstrap.sh" | toJson }}
credentials.sh: {{ .Files.Get "files/base/scripts/credentials.sh" | toJson }}
etc-hosts.sh: {{ .Files.Get "files/base/scripts/etc-hosts.sh" | toJson }}
exporter-password.sh: {{ .Files.Get "files/base/scripts/exporter-password.sh" | toJson }}
failover-hook.sh: {{ .Files.Get "files/base/scripts/failover-hook.sh" | toJson }}
hook-listener.sh: {{ .Files.Get "files/base/scripts/hook-listener.sh" | toJson }}
host.sh: {{ .Files.Get "files/base/scripts/host.sh" | toJson }}
lib.sh: {{ .Files.Get "files/base/scripts/lib.sh" | toJson }}
monitor-redis.sh: {{ .Files.Get "files/base/scripts/monitor-redis.sh" | toJson }}
monitor-sentinel.sh: {{ .Files.Get "files/base/scripts/monitor-sentinel.sh" | toJson }}
own-settings.sh: {{ .Files.Get "files/base/scripts/own-settings.sh" | toJson }}
own-settings.txt: {{ .Files.Get "files/base/scripts/own-settings.txt" | toJson }}
placement.sh: {{ .Files.Get "files/base/scripts/placement.sh" | toJson }}
pod-users.sh: {{ .Files.Get "files/base/scripts/pod-users.sh" | toJson }}
prestop.sh: {{ .Files.Get "files/base/scripts/prestop.sh" | toJson }}
probe.sh: {{ .Files.Get "files/base/scripts/probe.sh" | toJson }}
progress.sh: {{ .Files.Get "files/base/scripts/progress.sh" | toJson }}
redis-conf.sh: {{ .Files.Get "files/base/scripts/redis-conf.sh" | toJson }}
redis-start.sh: {{ .Files.Get "files/base/scripts/redis-start.sh" | toJson }}
redis-state.sh: {{ .Files.Get "files/base/scripts/redis-state.sh" | toJson }}
sentinel-links.sh: {{ .Files.Get "files/base/scripts/sentinel-links.sh" | toJson }}
sentinel-prestop.sh: {{ .Files.Get "files/base/scripts/sentinel-prestop.sh" | toJson }}
sentinel-start.sh: {{ .Files.Get "files/base/scripts/sentinel-start.sh" | toJson }}
sentinel-state.sh: {{ .Files.Get "files/base/scripts/sentinel-state.sh" | toJson }}
status.sh: {{ .Files.Get "files/base/scripts/status.sh" | toJson }}
switchmaster.sh: {{ .Files.Get "files/base/scripts/switchmaster.sh" | toJson }}
users.sh: {{ .Files.Get "files/base/scripts/users.sh" | toJson }}
users.txt: {{ .Files.Get "files/base/scripts/users.txt" | toJson }}
write-probe.sh: {{ .Files.Get "files/base/scripts/write-probe.sh" | toJson }}
{{- end }}

{{- define "switchmaster.data.redis-haproxy" }}
haproxy.sh: {{ .Files.Get "files/components/haproxy/haproxy.sh" | toJson }}
passwords.lua: {{ .Files.Get "files/components/haproxy/passwords.lua" | toJson }}
{{- end }}

{{- define "switchmaster.data.redis-role-labels" }}
role-labels.mjs: {{ .Files.Get "files/components/role-labels/role-labels.mjs" | toJson }}
resp.mjs: {{ .Files.Get "files/components/role-labels/resp.mjs" | toJson }}
pods.mjs: {{ .Files.Get "files/components/role-labels/pods.mjs" | toJson }}
health.mjs: {{ .Files.Get "files/components/role-labels/health.mjs" | toJson }}
{{- end }}

{{- define "switchmaster.data.redis-backup" }}
backup.sh: {{ .Files.Get "files/components/backup/backup.sh" | toJson }}
restore.sh: {{ .Files.Get "files/components/backup/restore.sh" | toJson }}
backups.sh: {{ .Files.Get "files/components/backup/backups.sh" | toJson }}
{{- end }}

{{- define "switchmaster.data.redis-backup-s3" }}
upload.sh: {{ .Files.Get "files/components/backup-s3/upload.sh" | toJson }}
download.sh: {{ .Files.Get "files/components/backup-s3/download.sh" | toJson }}
{{- end }}
