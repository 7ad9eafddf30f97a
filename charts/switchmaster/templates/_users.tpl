{{/* The ACL users. Their rules are in files/base/scripts/users.txt, and each exists if the Secret has the key NAME-password. */}}

{{/* The names of the shipped users, as JSON. */}}
{{- define "switchmaster.shippedUsers" }}
{{- $names := list }}
{{- range regexFindAll `(?m)^(redis|sentinel)\S* +[a-z]\S*` (.Files.Get "files/base/scripts/users.txt") -1 }}
  {{- $names = append $names (regexFind `\S+$` .) }}
{{- end }}
{{- uniq $names | toJson }}
{{- end }}

{{/* The keys that hold the passwords of a list of users, as JSON. Each pod makes its exporter's password by itself. */}}
{{- define "switchmaster.userKeys" }}
{{- $keys := list }}
{{- range without . "exporter" | uniq | sortAlpha }}{{ $keys = append $keys (print . "-password") }}{{ end }}
{{- toJson $keys }}
{{- end }}

{{/* The setting auth, which says whose passwords must not be empty. */}}
{{- define "switchmaster.authMode" }}
{{- if not .Values.auth.enabled }}none{{ else if .Values.auth.sentinel }}all{{ else }}redis{{ end }}
{{- end }}

{{/* The setting users. The rules of a user may span several lines in the values, and become one line here. */}}
{{- define "switchmaster.users" }}
{{- $lines := list }}
{{- range $name, $user := .Values.auth.users }}
  {{- range $servers, $rules := pick $user "redis" "sentinel" }}
    {{- $lines = append $lines (regexReplaceAll `[\s\v]+` (print $servers " " $name " " $rules) " " | trim) }}
  {{- end }}
{{- end }}
{{- join "\n" $lines }}
{{- end }}

{{/*
The content of the chart's own Secret, as JSON. The applications' passwords are derived, because a random one would change with each
render under Argo CD. secretFor in src/render/changes.ts derives the same ones.
*/}}
{{- define "switchmaster.passwords" }}
{{- $auth := .Values.auth }}
{{- $ofSentinels := $auth.sentinelPassword | default $auth.password }}
{{- $passwords := dict "password" $auth.password "sentinel-password" (ternary $ofSentinels "" $auth.sentinel) }}
{{- if $auth.enabled }}
  {{- range $key, $source := dict "program-password" $auth.password "listener-password" $ofSentinels }}
    {{- $_ := set $passwords $key (print "switchmaster:" $key ":" $source | sha256sum) }}
  {{- end }}
{{- end }}
{{- range $name, $user := $auth.users }}
  {{- with $user.password }}{{ $_ := set $passwords (print $name "-password") . }}{{ end }}
{{- end }}
{{- toJson $passwords }}
{{- end }}

{{- define "switchmaster.secretData" }}
{{- $data := dict }}
{{- range $key, $password := include "switchmaster.passwords" . | fromJson }}{{ $_ := set $data $key (b64enc $password) }}{{ end }}
{{- toYaml $data }}
{{- end }}

{{/* Removes what was set to null, which is how a later values file takes a user or a field away. */}}
{{- define "switchmaster.dropNullUsers" }}
{{- range $name, $user := .Values.auth.users }}
  {{- if kindIs "invalid" $user }}{{ $_ := unset $.Values.auth.users $name }}{{ end }}
  {{- range $field, $value := $user }}{{ if kindIs "invalid" $value }}{{ $_ := unset $user $field }}{{ end }}{{ end }}
{{- end }}
{{- end }}

{{/* Refuses the common forms of what users.sh refuses in the pods. A message shows no rule that could be a password. */}}
{{- define "switchmaster.check.users" }}
{{- $auth := .Values.auth }}
{{- $shipped := include "switchmaster.shippedUsers" . | fromJsonArray }}
{{- $form := (get .Switchmaster.rules.values "auth.password").form }}
{{- range $name, $user := $auth.users }}
  {{- $path := print "auth.users." $name }}
  {{- if has $name (list "default" "sentinel") }}
- {{ $path }} has a name that the administrators use: choose another one
  {{- else if not (regexMatch "^[a-z0-9-]{1,200}$" $name) }}
- auth.users has the invalid name {{ quote $name }}: use lowercase letters, digits and dashes
  {{- else if not (or (has $name $shipped) (pick $user "redis" "sentinel")) }}
- {{ $path }} would exist on no server: give it rules in redis or sentinel, which may be ""
  {{- else if eq $name "exporter" }}
    {{- if $user.password }}
- {{ $path }}.password cannot be set, because each pod makes its own: remove it
    {{- end }}
  {{- else if and $auth.existingSecret $user.password }}
- auth.existingSecret and {{ $path }}.password are both set: put the password into the Secret's key {{ $name }}-password
  {{- else if not (regexMatch $form.pattern ($user.password | default "")) }}
- {{ $path }}.password is invalid: {{ $form.otherwise }}
  {{- else if not (or $auth.existingSecret (hasKey (include "switchmaster.passwords" $ | fromJson) (print $name "-password"))) }}
- {{ $path }} has no password: set {{ $path }}.password
  {{- end }}
  {{- range $servers, $rules := pick $user "redis" "sentinel" }}
    {{- $words := regexReplaceAll `["'()]` $rules "" }}
    {{- if regexMatch `(?i)(^|\s)([<>#!]|(nopass|reset|resetpass)(\s|$))` $words }}
- {{ $path }}.{{ $servers }} sets a password, or has a comment: leave that out, because the password comes from the Secret
    {{- else if and (eq $servers "redis") (regexMatch `(^|\s)((?i:allchannels)|&(_|__|__s|__sentinel_*:?)?\*+|&__sentinel__:hello)(\s|$)` $words) }}
- {{ $path }}.redis lets the user publish on __sentinel__:hello, and so replace the master: name its channels, or write CHANNELS for those of all applications
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The notes on how to add the applications' users to an existing Secret. Without `lookup`, it may lack both. */}}
{{- define "switchmaster.notes.missingUsers" }}
{{- $namespace := include "switchmaster.namespace" . }}
{{- $secret := .Values.auth.existingSecret }}
{{- $live := lookup "v1" "Secret" $namespace $secret }}
{{- $missing := list }}
{{- $pairs := list }}
{{- range list "program-password" "listener-password" }}
  {{- if not (hasKey ($live.data | default dict) .) }}
    {{- $missing = append $missing . }}
    {{- $pairs = append $pairs (printf `%s: '$(password)'` .) }}
  {{- end }}
{{- end }}
{{- with $missing }}

{{ if $live }}{{ include "switchmaster.message.secretLacksUsers" (list $secret (join " and no key " .)) }}
{{- else }}If the Secret {{ $secret }} has only the administrators' passwords, add these two. Running pods need no restart.
{{- end }}

  password() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }
  kubectl patch secret {{ $secret }} --namespace {{ $namespace }} --patch "stringData: { {{ join ", " $pairs }} }"
{{- end }}
{{- end }}
