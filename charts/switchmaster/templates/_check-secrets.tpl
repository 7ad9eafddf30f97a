{{/* Checks of live Secrets. Like those in _check-upgrade.tpl, they need `lookup`. */}}

{{/* Refuses a Secret that lacks a key. A Secret that does not exist may be created later, and the pods wait for it. */}}
{{- define "switchmaster.check.secretKeys" }}
{{- $namespace := include "switchmaster.namespace" . }}
{{- $needed := dict }}
{{- if .Values.auth.existingSecret }}{{ $_ := set $needed "authSecret" (list "password" "sentinel-password") }}{{ end }}
{{- if .Values.tls.enabled }}{{ $_ := set $needed "tlsSecret" (list "ca.crt" "tls.crt" "tls.key") }}{{ end }}
{{- $userKeys := include "switchmaster.userKeys" (keys .Values.auth.users) | fromJsonArray }}
{{- range $helper, $keys := $needed }}
  {{- $source := include (print "switchmaster." $helper) $ | fromYaml }}
  {{- with $source.items }}
    {{- $keys = list }}
    {{- range . }}{{ $keys = append $keys .key }}{{ end }}
  {{- end }}
  {{- with lookup "v1" "Secret" $namespace $source.secretName }}
    {{- $data := .data | default dict }}
    {{- $isAuth := eq $helper "authSecret" }}
    {{- $missing := list }}
    {{- range concat $keys (ternary $userKeys (list) $isAuth) | uniq }}
      {{- if not (hasKey $data .) }}{{ $missing = append $missing . }}{{ end }}
    {{- end }}
    {{- with $missing }}
- {{ include "switchmaster.message.secretLacksKeys" (list $source.secretName $namespace (join " and no key " .)) }}
      {{- if and $isAuth (has (first .) $keys) }}
        {{- if or $.Values.auth.sentinel (eq (first .) (first $keys)) }} To use other keys, such as bitnami's redis-password, set auth.existingSecretPasswordKey.
        {{- else }} With auth.sentinel set to false, leave its value empty.
        {{- end }}
      {{- end }}
    {{- end }}
    {{- if and $isAuth $.Values.auth.enabled }}
      {{- $files := include "switchmaster.mounted" (list $ (include "switchmaster.authSecretWithUsers" $ | fromYaml)) | fromJson }}
      {{- include "switchmaster.check.passwordValues" (list $ $files) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the context and the passwords by the name of their file. A command that fails while a Secret is made leaves an empty one. */}}
{{- define "switchmaster.check.passwordValues" }}
{{- $root := index . 0 }}
{{- $files := index . 1 }}
{{- $auth := $root.Values.auth }}
{{- $secret := include "switchmaster.secretName" $root }}
{{- $namespace := include "switchmaster.namespace" $root }}
{{- $keyOf := dict }}
{{- range (include "switchmaster.authSecret" $root | fromYaml).items }}{{ $_ := set $keyOf .path .key }}{{ end }}
{{- $names := concat (include "switchmaster.shippedUsers" $root | fromJsonArray) (keys $auth.users) }}
{{- $administrators := list "password" "sentinel-password" }}
{{- range $file := concat $administrators (include "switchmaster.userKeys" $names | fromJsonArray) | uniq }}
  {{- $key := get $keyOf $file | default $file }}
  {{- $password := get $files $file }}
  {{- if not (hasKey $files $file) }}
  {{- else if and (eq $file "sentinel-password") (not $auth.sentinel) }}
    {{- if $password }}
- auth.sentinel is false, but the Secret {{ $secret }} has a password in the key {{ $key }}: remove auth.sentinel, or empty that key
    {{- end }}
  {{- else if not $password }}
    {{- $way := get (dict "password" ", or set auth.enabled to false" "sentinel-password" ", or set auth.sentinel to false") $file }}
- {{ include "switchmaster.message.passwordIsEmpty" (list $secret $namespace $key $way) }}
  {{- else if and (not (has $file $administrators)) (has $password (list $files.password (get $files "sentinel-password"))) }}
- {{ include "switchmaster.message.passwordIsAdministrators" (list $secret $key) }}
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
{{- $new := include "switchmaster.authSecretWithUsers" . | fromYaml }}
{{- $oldFiles := include "switchmaster.mounted" (list . $old) | fromJson }}
{{- $newFiles := dict }}
{{- if $auth.existingSecret }}
  {{- $newFiles = include "switchmaster.mounted" (list . $new) | fromJson }}
{{- else }}
  {{- range $key, $password := include "switchmaster.passwords" . | fromJson }}{{ $_ := set $newFiles $key (trim $password) }}{{ end }}
{{- end }}
{{- $before := pick $oldFiles "password" "sentinel-password" }}
{{- $after := pick $newFiles "password" "sentinel-password" }}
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
{{- else if ne $old.secretName $new.secretName }}
  {{- range include "switchmaster.userKeys" (concat (list "program" "listener") (keys $auth.users)) | fromJsonArray }}
    {{- if and (get $oldFiles .) (ne (get $oldFiles .) (get $newFiles .)) }}
- the Secret {{ $new.secretName }} must have the same {{ . }} as Secret {{ $old.secretName }}, or restarted pods would reject the applications that use it: copy it
      {{- if not $auth.existingSecret }} to auth.users.{{ trimSuffix "-password" . }}.password{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "switchmaster.emptyPasswords" }}
{{- empty .password }} {{ get . "sentinel-password" | empty }}
{{- end }}
