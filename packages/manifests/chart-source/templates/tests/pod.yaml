{{- /* `helm test`: asks a sentinel for the master and checks that it accepts writes, and that the certificate has the right names.
Helm prints the log, then deletes the pod. */}}
{{- include "switchmaster.init" . }}
{{- $name := include "switchmaster.name" . }}
{{- $hook := dict
  "helm.sh/hook" "test"
  "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed"
  "helm.sh/hook-output-log-policy" "hook-succeeded,hook-failed" }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  namespace: {{ include "switchmaster.namespace" . | quote }}
  {{- include "switchmaster.metadata" (list . "test" (dict "redis-client" "true") $hook) | nindent 2 }}
spec:
  {{- include "switchmaster.taskPod" . | nindent 2 }}
  containers:
    - name: test
      {{- include "switchmaster.taskContainer" . | nindent 6 }}
      command: [sh, -c, {{ print (.Files.Get "files/base/scripts/write-probe.sh") (.Files.Get "files/certificate-names.sh") (.Files.Get "files/test.sh") | toJson }}]
      env:
        - { name: SENTINEL_HOST, value: {{ $name }}-redis-sentinel }
        - { name: MASTER_NAME, value: {{ quote .Values.sentinel.masterSet }} }
        - { name: WAIT_SECONDS, value: "180" }
        {{- if .Values.tls.enabled }}
        - { name: TLS_HOSTS, value: {{ include "switchmaster.tlsHosts" . | quote }} }
        {{- end }}
  {{- include "switchmaster.taskCredentials" . | indent 2 }}
