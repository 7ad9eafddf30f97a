{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}

{{- define "switchmaster.data.redis-config" }}
master-name: {{ .Values.sentinel.masterSet | quote }}
replicas: {{ gt (int .Values.replica.replicaCount) 5 | ternary (int .Values.replica.replicaCount) 3 | quote }}
sentinels: {{ .Values.sentinel.replicaCount | quote }}
down-after-ms: {{ int64 .Values.sentinel.downAfterMilliseconds | quote }}
failover-timeout-ms: {{ int64 .Values.sentinel.failoverTimeout | quote }}
{{- if .Values.cache.enabled }}
defaults.conf: {{ .Files.Get "files/components/cache/defaults.conf" | toJson }}
{{- else }}
defaults.conf: {{ .Files.Get "files/base/defaults.conf" | toJson }}
{{- end }}
sentinel.conf: {{ .Files.Get "files/base/sentinel.conf" | toJson }}
{{- with .Values.join }}
join: {{ quote . }}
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

{{- define "switchmaster.data.redis-scripts" }}
adopt.sh: {{ .Files.Get "files/base/scripts/adopt.sh" | toJson }}
alone.sh: {{ .Files.Get "files/base/scripts/alone.sh" | toJson }}
ask.sh: {{ .Files.Get "files/base/scripts/ask.sh" | toJson }}
board.sh: {{ .Files.Get "files/base/scripts/board.sh" | toJson }}
certificates.sh: {{ .Files.Get "files/base/scripts/certificates.sh" | toJson }}
consent.sh: {{ .Files.Get "files/base/scripts/consent.sh" | toJson }}
damage.sh: {{ .Files.Get "files/base/scripts/damage.sh" | toJson }}
decide.sh: {{ .Files.Get "files/base/scripts/decide.sh" | toJson }}
doze.sh: {{ .Files.Get "files/base/scripts/doze.sh" | toJson }}
exporter-password.sh: {{ .Files.Get "files/base/scripts/exporter-password.sh" | toJson }}
external.sh: {{ .Files.Get "files/base/scripts/external.sh" | toJson }}
fallback.sh: {{ .Files.Get "files/base/scripts/fallback.sh" | toJson }}
forget.sh: {{ .Files.Get "files/base/scripts/forget.sh" | toJson }}
gather.sh: {{ .Files.Get "files/base/scripts/gather.sh" | toJson }}
join.sh: {{ .Files.Get "files/base/scripts/join.sh" | toJson }}
lib.sh: {{ .Files.Get "files/base/scripts/lib.sh" | toJson }}
links.sh: {{ .Files.Get "files/base/scripts/links.sh" | toJson }}
look.sh: {{ .Files.Get "files/base/scripts/look.sh" | toJson }}
memory.sh: {{ .Files.Get "files/base/scripts/memory.sh" | toJson }}
moved-services.sh: {{ .Files.Get "files/base/scripts/moved-services.sh" | toJson }}
named-master.sh: {{ .Files.Get "files/base/scripts/named-master.sh" | toJson }}
outvoted.sh: {{ .Files.Get "files/base/scripts/outvoted.sh" | toJson }}
own-settings.sh: {{ .Files.Get "files/base/scripts/own-settings.sh" | toJson }}
own-settings.txt: {{ .Files.Get "files/base/scripts/own-settings.txt" | toJson }}
pick-sentinel.sh: {{ .Files.Get "files/base/scripts/pick-sentinel.sh" | toJson }}
preflight.sh: {{ .Files.Get "files/base/scripts/preflight.sh" | toJson }}
prestop.sh: {{ .Files.Get "files/base/scripts/prestop.sh" | toJson }}
probe.sh: {{ .Files.Get "files/base/scripts/probe.sh" | toJson }}
promote.sh: {{ .Files.Get "files/base/scripts/promote.sh" | toJson }}
redis-conf.sh: {{ .Files.Get "files/base/scripts/redis-conf.sh" | toJson }}
redis-start.sh: {{ .Files.Get "files/base/scripts/redis-start.sh" | toJson }}
repair.sh: {{ .Files.Get "files/base/scripts/repair.sh" | toJson }}
retire.sh: {{ .Files.Get "files/base/scripts/retire.sh" | toJson }}
rotate.sh: {{ .Files.Get "files/base/scripts/rotate.sh" | toJson }}
scale.sh: {{ .Files.Get "files/base/scripts/scale.sh" | toJson }}
seed.sh: {{ .Files.Get "files/base/scripts/seed.sh" | toJson }}
sentinel-conf.sh: {{ .Files.Get "files/base/scripts/sentinel-conf.sh" | toJson }}
sentinel-prestop.sh: {{ .Files.Get "files/base/scripts/sentinel-prestop.sh" | toJson }}
sentinel-start.sh: {{ .Files.Get "files/base/scripts/sentinel-start.sh" | toJson }}
settle.sh: {{ .Files.Get "files/base/scripts/settle.sh" | toJson }}
status.sh: {{ .Files.Get "files/base/scripts/status.sh" | toJson }}
step-down.sh: {{ .Files.Get "files/base/scripts/step-down.sh" | toJson }}
surroundings.sh: {{ .Files.Get "files/base/scripts/surroundings.sh" | toJson }}
switchmaster.sh: {{ .Files.Get "files/base/scripts/switchmaster.sh" | toJson }}
switchover.sh: {{ .Files.Get "files/base/scripts/switchover.sh" | toJson }}
tend-redis.sh: {{ .Files.Get "files/base/scripts/tend-redis.sh" | toJson }}
tend-sentinel.sh: {{ .Files.Get "files/base/scripts/tend-sentinel.sh" | toJson }}
write-probe.sh: {{ .Files.Get "files/base/scripts/write-probe.sh" | toJson }}
writes.sh: {{ .Files.Get "files/base/scripts/writes.sh" | toJson }}
yield.sh: {{ .Files.Get "files/base/scripts/yield.sh" | toJson }}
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
