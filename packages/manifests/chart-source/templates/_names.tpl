{{/* The prefix of all object names, and the label app.kubernetes.io/instance. */}}
{{- define "switchmaster.name" }}
{{- include "switchmaster.init" . }}
{{- if not (hasKey .Switchmaster "name") }}{{ $_ := set .Switchmaster "name" (include "switchmaster.chooseName" .) }}{{ end }}
{{- .Switchmaster.name }}
{{- end }}

{{/*
A subchart appends its alias to the release name, so that several aliases fit into one parent. "redis" is not appended, because the
names contain it anyway. Earlier versions of the chart appended nothing, and a cluster that one of them installed keeps its names.
*/}}
{{- define "switchmaster.chooseName" }}
{{- $suffix := .Values.nameOverride }}
{{- if and (not $suffix) (not .Values.fullnameOverride) (include "switchmaster.isSubchart" .) }}
  {{- $plain := lookup "apps/v1" "StatefulSet" (include "switchmaster.namespace" .) (print .Release.Name "-redis") }}
  {{- if not (include "switchmaster.isOurs" (list . $plain)) }}{{ $suffix = include "switchmaster.alias" . }}{{ end }}
{{- end }}
{{- if .Values.fullnameOverride }}{{ .Values.fullnameOverride }}
{{- else if has $suffix (list "" "switchmaster" "redis") }}{{ .Release.Name }}
{{- else }}{{ .Release.Name }}-{{ $suffix }}
{{- end }}
{{- end }}

{{- define "switchmaster.alias" }}
{{- .Chart.Name | lower | replace "_" "-" }}
{{- end }}

{{- define "switchmaster.namespace" }}
{{- .Values.namespaceOverride | default .Release.Namespace }}
{{- end }}

{{/* Where this chart is in the release: "root" on its own, "charts/cache" as the subchart cache. */}}
{{- define "switchmaster.position" }}
{{- splitList "/" .Template.BasePath | rest | initial | join "/" | default "root" }}
{{- end }}

{{- define "switchmaster.isSubchart" }}
{{- if ne (include "switchmaster.position" .) "root" }}yes{{ end }}
{{- end }}

{{/* Prints something if a live StatefulSet is this chart's Redis in this release. Earlier versions did not record their position. */}}
{{- define "switchmaster.isOurs" }}
{{- $root := index . 0 }}
{{- $labels := dig "metadata" "labels" (dict) (index . 1) }}
{{- $annotations := dig "metadata" "annotations" (dict) (index . 1) }}
{{- if and
  (eq (get $labels "app.kubernetes.io/name") "switchmaster")
  (eq (get $labels "app.kubernetes.io/component") "redis")
  (eq (get $annotations "meta.helm.sh/release-name") $root.Release.Name)
  (eq (get $annotations "meta.helm.sh/release-namespace") $root.Release.Namespace)
  (has (get $annotations "switchmaster.dev/chart") (list "" (include "switchmaster.position" $root))) }}yes{{ end }}
{{- end }}

{{/* The name of a ConfigMap whose change restarts the pods. It ends in the same content hash that kustomize computes. */}}
{{- define "switchmaster.hashedName" }}
{{- $root := index . 0 }}
{{- $name := index . 1 }}
{{- $data := include (print "switchmaster.data." $name) $root | fromYaml | toJson }}
{{- $hash := printf `{"data":%s,"kind":"ConfigMap","name":""}` $data | sha256sum | trunc 10 }}
{{- $letters := $hash | replace "0" "g" | replace "1" "h" | replace "3" "k" | replace "a" "m" | replace "e" "t" }}
{{- printf "%s-%s-%s" (include "switchmaster.name" $root) $name $letters }}
{{- end }}

{{- define "switchmaster.secretName" }}
{{- .Values.auth.existingSecret | default (print (include "switchmaster.name" .) "-redis-auth") }}
{{- end }}

{{- define "switchmaster.serviceAccountName" }}
{{- with .Values.serviceAccount }}
{{- .name | default (ternary (print (include "switchmaster.name" $) "-redis") "" .create) }}
{{- end }}
{{- end }}

{{/* The ConfigMap in the release's namespace that records namespaceOverride. */}}
{{- define "switchmaster.namespaceRecord" }}
{{- .Release.Name }}-{{ include "switchmaster.alias" . }}-namespace
{{- end }}

{{/* The hosts that a client connects to, and that the certificate must therefore cover, with spaces between them. */}}
{{- define "switchmaster.tlsHosts" }}
{{- $name := include "switchmaster.name" . }}
{{- $hosts := list (print $name "-redis-sentinel") }}
{{- range $kind, $count := dict "redis" .Values.replica.replicaCount "sentinel" .Values.sentinel.replicaCount }}
  {{- range $index := until (int $count) }}
    {{- $external := get $.Values.externalAccess.addresses (printf "%s-%d" $kind $index) }}
    {{- $host := regexReplaceAll ":[0-9]+$" $external "" | default (printf "%s-%s-%d.%s.svc.cluster.local" $name $kind $index (include "switchmaster.namespace" $)) }}
    {{- /* The test cannot compare IPv6 addresses. */}}
    {{- if not (contains ":" $host) }}{{ $hosts = append $hosts $host }}{{ end }}
  {{- end }}
{{- end }}
{{- uniq $hosts | join " " }}
{{- end }}
