{{- /* NetworkPolicies add up, so the traffic that the networkPolicy values allow has a separate policy. */}}

{{- /* The ingress rules for one port group. Takes the values with allowExternal and the label selectors, and the ports. */}}
{{- define "switchmaster.admit" }}
{{- $values := index . 0 }}
{{- $ports := list }}
{{- range rest . }}{{ $ports = append $ports (dict "port" . "protocol" "TCP") }}{{ end }}
{{- $peer := dict "namespaceSelector" (dict) }}
{{- with $values.ingressNSMatchLabels }}{{ $_ := set $peer "namespaceSelector" (dict "matchLabels" .) }}{{ end }}
{{- with $values.ingressNSPodMatchLabels }}{{ $_ := set $peer "podSelector" (dict "matchLabels" .) }}{{ end }}
{{- $rules := list }}
{{- if $values.allowExternal }}
  {{- $rules = list (dict "ports" $ports) }}
{{- else if or $values.ingressNSMatchLabels $values.ingressNSPodMatchLabels }}
  {{- $rules = list (dict "from" (list $peer) "ports" $ports) }}
{{- end }}
{{- toJson $rules }}
{{- end }}

{{- include "switchmaster.init" . }}
{{- $policy := .Values.networkPolicy }}
{{- $ingress := concat (include "switchmaster.admit" (list $policy 6379 26379) | fromJsonArray) $policy.extraIngress }}
{{- if .Values.metrics.enabled }}
  {{- $ingress = concat $ingress (include "switchmaster.admit" (list $policy.metrics 9121) | fromJsonArray) }}
{{- end }}
{{- $egress := ternary (list (dict)) $policy.extraEgress $policy.allowExternalEgress }}
{{- if and $policy.enabled (or $ingress $egress) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "switchmaster.name" . }}-redis-extra
  namespace: {{ include "switchmaster.namespace" . | quote }}
  {{- include "switchmaster.metadata" (list . "" dict dict) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "switchmaster.selectorLabels" (list . "") | nindent 6 }}
    matchExpressions: [{ key: app.kubernetes.io/component, operator: In, values: [redis, sentinel, haproxy] }]
  policyTypes: [Ingress, Egress]
  {{- with $ingress }}
  ingress: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $egress }}
  egress: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
