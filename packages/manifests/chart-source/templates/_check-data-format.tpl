{{/* Refuses an image that cannot read the live cluster's data. An image whose rollout has not finished is not held against it. */}}
{{- define "switchmaster.check.dataFormat" }}
{{- $root := index . 0 }}
{{- $set := index . 1 }}
{{- $status := $set.status | default dict }}
{{- $after := include "switchmaster.image" (list $root $root.Values.image) }}
{{- range $set.spec.template.spec.containers }}
  {{- if and (eq .name "redis") $status.readyReplicas (eq $status.currentRevision $status.updateRevision) }}
    {{- if include "switchmaster.losesData" (list $root.Switchmaster.rules.dataFormats .image $after) }}
- {{ include "switchmaster.message.dataUnreadable" (list $set.metadata.name .image $after) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the table of formats and two images. Prints "yes" if the second is known to be unable to read the data of the first. */}}
{{- define "switchmaster.losesData" }}
{{- $formats := index . 0 }}
{{- $written := int (include "switchmaster.format" (list $formats (index . 1) 0)) }}
{{- $read := int (include "switchmaster.format" (list $formats (index . 2) 99)) }}
{{- $isRedis := and (gt $written (int $formats.lastShared)) (lt $written (int $formats.firstOfValkey)) }}
{{- if and $written $read (or (gt $written $read) (and $isRedis (ge $read (int $formats.firstOfValkey)))) }}yes{{ end }}
{{- end }}

{{/* The RDB version of an image, if its name shows it. Takes the table, the image, and the minor version for tags without one. */}}
{{- define "switchmaster.format" }}
{{- $named := regexFind "(^|/)(redis|valkey):[0-9]+([.][0-9]+)?" (index . 1) | trimPrefix "/" }}
{{- $server := regexFind "^[a-z]+" $named }}
{{- $version := append (splitList "." (regexFind "[0-9.]+$" $named)) (index . 2) }}
{{- $number := int (add (mul (int (index $version 0)) 100) (int (index $version 1))) }}
{{- $format := "" }}
{{- range (index . 0).known }}
  {{- if and (eq .server $server) (le (int .since) $number) }}{{ $format = int .format }}{{ end }}
{{- end }}
{{- $format }}
{{- end }}
