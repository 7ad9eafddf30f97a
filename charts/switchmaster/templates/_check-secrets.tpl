{{/* Checks of live Secrets. Like those in _check-upgrade.tpl, they need `lookup`. */}}

{{/* Refuses a Secret that lacks a key. A Secret that does not exist may be created later, and the pods wait for it. */}}
{{- define "switchmaster.check.secretKeys" }}
{{- $namespace := include "switchmaster.namespace" . }}
{{- $needed := dict }}
{{- if .Values.auth.existingSecret }}{{ $_ := set $needed "authSecret" (list "password" "sentinel-password") }}{{ end }}
{{- if .Values.tls.enabled }}{{ $_ := set $needed "tlsSecret" (list "ca.crt" "tls.crt" "tls.key") }}{{ end }}
{{- range $helper, $keys := $needed }}
  {{- $source := include (print "switchmaster." $helper) $ | fromYaml }}
  {{- with $source.items }}
    {{- $keys = list }}
    {{- range . }}{{ $keys = append $keys .key }}{{ end }}
  {{- end }}
  {{- with lookup "v1" "Secret" $namespace $source.secretName }}
    {{- $data := .data | default dict }}
    {{- $missing := list }}
    {{- range uniq $keys }}{{ if not (hasKey $data .) }}{{ $missing = append $missing . }}{{ end }}{{ end }}
    {{- with $missing }}
- {{ include "switchmaster.message.secretLacksKeys" (list $source.secretName $namespace (join " and no key " .)) }}
      {{- if eq $helper "authSecret" }} To use other keys, such as bitnami's redis-password, set auth.existingSecretPasswordKey.{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The files that the source of a Secret volume yields, as JSON. Takes the context and the source. */}}
{{- define "switchmaster.mounted" }}
{{- $source := index . 1 }}
{{- $files := dict }}
{{- if $source.secretName }}
  {{- range $key, $value := (lookup "v1" "Secret" (include "switchmaster.namespace" (index . 0)) $source.secretName).data }}
    {{- range $source.items | default (list (dict "key" $key "path" $key)) }}
      {{- if eq .key $key }}{{ $_ := set $files .path (b64dec $value | trim) }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $files }}
{{- end }}

{{/* Running pods pick up a new password only from the Secret and the keys that they mount, and never go from none to one or back. */}}
{{- define "switchmaster.check.password" }}
{{- $auth := .Values.auth }}
{{- $namespace := include "switchmaster.namespace" . }}
{{- $old := (include "switchmaster.liveVolume" (list . "auth") | fromJson).secret | default dict }}
{{- $new := include "switchmaster.authSecret" . | fromYaml }}
{{- $before := pick (include "switchmaster.mounted" (list . $old) | fromJson) "password" "sentinel-password" }}
{{- $after := dict "password" (trim $auth.password) "sentinel-password" ($auth.sentinelPassword | default $auth.password | trim) }}
{{- if $auth.existingSecret }}
  {{- $after = pick (include "switchmaster.mounted" (list . $new) | fromJson) "password" "sentinel-password" }}
{{- end }}
{{- $isSameSource := eq (pick $old "secretName" "items" | toJson) (toJson $new) }}
{{- if lt (len $before) 2 }}
{{- else if lt (len $after) 2 }}
  {{- if not (lookup "v1" "Secret" $namespace $new.secretName) }}
- auth.existingSecret names the Secret {{ $new.secretName }}, which does not exist, so restarted pods could not start: create it first, with the current passwords
  {{- end }}
{{- else if ne (include "switchmaster.emptyPasswords" $before) (include "switchmaster.emptyPasswords" $after) }}
- {{ include "switchmaster.message.passwordComesOrGoes" (list $namespace $new.secretName "leave auth as it was") }}
{{- else if and (not $isSameSource) (ne (toJson $before) (toJson $after)) }}
- the passwords cannot change together with the Secret or its keys, because the running pods read only Secret {{ $old.secretName }} and would reject restarted ones. First put the new passwords into that Secret (if the chart created it, upgrade with auth.password), wait two minutes for the pods to pick them up, and then repeat this upgrade
{{- end }}
{{- end }}

{{- define "switchmaster.emptyPasswords" }}
{{- empty .password }} {{ get . "sentinel-password" | empty }}
{{- end }}
