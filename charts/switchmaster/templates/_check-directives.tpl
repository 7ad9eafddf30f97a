{{/*
Takes the text of a redis.conf. Prints, as JSON, the problems with which no supported server starts, and warnings about lines that
the chart cannot judge. A message shows no argument that could be a password.
*/}}
{{- define "switchmaster.judgeLines" }}
{{- $directives := (index . 0).Switchmaster.rules.directives }}
{{- $conf := index . 1 }}
{{- $problems := list }}
{{- $unknown := list }}
{{- /* This is how the server splits a line into words. */}}
{{- $word := `(?:[^\s\v"']|"(?:\\.|[^"\\])*"|'(?:\\'|[^'])*')+` }}
{{- range $line := splitList "\n" $conf }}
  {{- if not (regexMatch `^[\s\v]*(#|$)` $line) }}
    {{- $words := list }}
    {{- range regexFindAll $word $line -1 }}{{ $words = append $words (regexReplaceAll `"((?:\\.|[^"\\])*)"|'((?:\\'|[^'])*)'` . "${1}${2}") }}{{ end }}
    {{- $name := first $words | default "" | lower }}
    {{- /* The rest of a wrapped ACL rule may start with >password. */}}
    {{- $shown := regexReplaceAll "[<>].*" (lower $line) "" | regexFind "[a-z][-a-z0-9_.]*" | default "a line" }}
    {{- $arguments := rest $words | default list }}
    {{- $remedy := "" }}
    {{- if not (regexMatch (printf `^[\s\v]*(%s[\s\v]*)*$` $word) $line) }}
      {{- $remedy = regexMatch `\s#` $line | ternary "put the comment on a line of its own, and close every quote" "close its quote" }}
    {{- else if contains `\` $name }}
      {{- /* check.redisConf refuses this. */}}
    {{- else if regexMatch `^[-\w.]+[\s\v]*[:=]` (join " " $words) }}
      {{- $remedy = "separate the name and the value by a space, without a colon or an equals sign" }}
    {{- else if regexMatch `^[-\w.]*[^[:ascii:]]` $name }}
      {{- $remedy = "it has a character that is not ASCII, such as a no-break space or a typographic dash. Type the line again" }}
    {{- else if or (not (regexMatch `^\w[-\w.]*$` $name)) (has $name (list "config" "sentinel")) }}
      {{- $remedy = "start the line with the name of a Redis directive, or with # for a comment" }}
    {{- else if hasKey $directives.formOf $name }}
      {{- $form := index $directives.forms (get $directives.formOf $name | int) }}
      {{- $remedy = include "switchmaster.argumentRemedy" (list $directives $form $arguments) }}
      {{- if and (hasPrefix "write " $remedy) (regexMatch `^[-\w.% ]*$` (join " " $arguments)) $form.pattern }}
        {{- $shown = prepend $arguments $name | join " " }}
      {{- end }}
    {{- else if not $arguments }}
      {{- $remedy = "write a directive and its value on one line" }}
    {{- else if not (regexMatch $directives.ofModules $name) }}
      {{- with include "switchmaster.nearestDirective" (list $directives $name) }}
        {{- $remedy = printf "there is no such directive. The closest one is %s" . }}
      {{- else }}
        {{- $unknown = append $unknown $name }}
      {{- end }}
    {{- end }}
    {{- with $remedy }}{{ $problems = append $problems (printf "%s in redis.conf would stop Redis from starting: %s" $shown .) }}{{ end }}
  {{- end }}
{{- end }}
{{- $warnings := list }}
{{- with uniq $unknown }}
  {{- $warnings = append $warnings (printf "redis.conf has directives that the chart does not know: %s. Unless the image or a module has them, the rollout stops at the first pod." (join ", " .)) }}
{{- end }}
{{- if regexMatch `^#[^\n]*$` $conf }}
  {{- range regexSplit `\s+` (regexReplaceAll `^#+\s*\S*` $conf "") -1 }}
    {{- if hasKey $directives.formOf . }}
      {{- $warnings = list "redis.conf is a single comment, so it sets nothing. If YAML has folded several lines into it, write | instead of >." }}
    {{- end }}
  {{- end }}
{{- end }}
{{- dict "problems" $problems "warnings" $warnings | toJson }}
{{- end }}

{{/* Takes the table of directives, a form from it, and the arguments of a line. Prints what to change if they do not fit the form. */}}
{{- define "switchmaster.argumentRemedy" }}
{{- $form := index . 1 }}
{{- $arguments := index . 2 }}
{{- $text := join " " $arguments }}
{{- $hasComment := false }}
{{- $hasDirective := false }}
{{- range $at, $argument := $arguments }}
  {{- /* An ACL rule may be # and the hash of a password. */}}
  {{- if and $at (hasPrefix "#" $argument) (not (regexMatch "^#[0-9a-f]{64}$" $argument)) }}{{ $hasComment = true }}{{ end }}
  {{- if and $at (hasKey (index $ 0).formOf (lower $argument)) }}{{ $hasDirective = true }}{{ end }}
{{- end }}
{{- $fits := and (or $arguments $form.pattern) (or (not $form.count) (eq (len $arguments) (int $form.count))) }}
{{- if and $fits $form.pattern (not (contains `\` $text)) }}{{ $fits = regexMatch (printf `(?i)^(%s)$` $form.pattern) $text }}{{ end }}
{{- if and $fits (not (and $form.isKeywords (or $hasComment $hasDirective))) }}
{{- else if $hasComment }}put the comment on a line of its own
{{- else if $hasDirective }}put each directive on a line of its own. In YAML, start the block with | instead of >
{{- else }}write {{ $form.expected }}
{{- end }}
{{- end }}

{{/*
Takes the table of directives and an unknown name. Prints a directive that differs from it only in dashes, or by one added, missing
or wrong character, or by two swapped ones. A greater distance would also catch the directives of later versions.
*/}}
{{- define "switchmaster.nearestDirective" }}
{{- $name := index . 1 | replace "_" "-" }}
{{- $patterns := list (replace "-" "" $name | splitList "" | join "-?") }}
{{- range $at := until (len $name) }}
  {{- $before := substr 0 $at $name }}
  {{- $letter := substr $at (add1 $at | int) $name }}
  {{- $after := trimPrefix (print $before $letter) $name }}
  {{- $patterns = concat $patterns (list (print $before `\S?` $after) (print $before `\S` $letter $after) (print $before (trunc 1 $after) $letter (trimPrefix (trunc 1 $after) $after))) }}
{{- end }}
{{- $names := keys (index . 0).formOf | sortAlpha | join "\n" }}
{{- regexFind (printf `(?m)^(%s|%s\S)$` (join "|" $patterns) $name) $names }}
{{- end }}
