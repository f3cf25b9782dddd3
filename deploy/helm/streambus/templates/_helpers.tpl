{{- define "streambus.tlsSecret" -}}
{{ .Values.tls.secretName | default (print .Release.Name "-tls") | quote }}
{{- end }}

{{- define "streambus.adminSecret" -}}
{{ .Values.admin.secretName | default (print .Release.Name "-admin") | quote }}
{{- end }}

{{/*
Takes the root, the component, and optionally labels that take precedence. Selectors are immutable, and use only "app".
Each component has its own name, so that selecting "streambus" finds only brokers.
*/}}
{{- define "streambus.labels" -}}
{{- $name := eq (index . 1) "broker" | ternary "streambus" (print "streambus-" (index . 1)) }}
{{- $labels := dict "app.kubernetes.io/name" $name "app.kubernetes.io/instance" (first .).Release.Name "app.kubernetes.io/component" (index . 1) "app.kubernetes.io/part-of" "streambus" }}
{{- range slice . 2 }}
  {{- range $key, $value := . }}{{ $_ := set $labels $key $value }}{{ end }}
{{- end }}
{{- toYaml $labels }}
{{- end }}

{{/* The source of tls.trustBundle, or nothing. "helm upgrade --reuse-values" has no defaults for newer values. */}}
{{- define "streambus.trustBundle" -}}
{{- with .Values.tls.trustBundle }}
{{- if or .configMapName .secretName }}
{{- dict (empty .secretName | ternary "configMap" "secret") (dict "name" (.secretName | default .configMapName) "key" (.key | default "ca.crt")) | toJson }}
{{- end }}
{{- end }}
{{- end }}

{{- define "streambus.truststore" -}}
/etc/streambus{{ if include "streambus.trustBundle" . }}-trust{{ end }}/authority.pem
{{- end }}

{{/* Empty for the namespace's default account, which may carry a running cluster's pull secrets or IAM role. */}}
{{- define "streambus.serviceAccount" -}}
{{- if .Values.serviceAccount.name }}{{ .Values.serviceAccount.name }}
{{- else if or .Values.zones.enabled .Values.serviceAccount.annotations }}{{ .Release.Name }}
{{- end }}
{{- end }}

{{/* A string, because a template takes the number 0 for false. */}}
{{- define "streambus.joinBroker" -}}
{{- if not (kindIs "invalid" .Values.joinBroker) }}{{ int .Values.joinBroker }}{{ end }}
{{- end }}

{{/* Empty in "helm template", whose hooks would be applied as ordinary objects. */}}
{{- define "streambus.isOnline" -}}
{{- if lookup "v1" "ConfigMap" .Release.Namespace "" }}true{{ end }}
{{- end }}

{{- define "streambus.claimSpec" -}}
accessModes: [ReadWriteOnce]
{{- if kindIs "string" .Values.storage.className }}
storageClassName: {{ quote .Values.storage.className }}
{{- end }}
resources:
  requests:
    storage: {{ .Values.storage.size }}
{{- end }}

{{/* The rest is shared by the brokers, the job and the admin pod, which all need access to the backup. */}}
{{- define "streambus.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with include "streambus.serviceAccount" . }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "streambus.container" -}}
image: {{ .Values.image | toYaml }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- with .Values.backup.secretName }}
envFrom:
  - secretRef: { name: {{ quote . }} }
{{- end }}
{{- end }}

{{- define "streambus.env" -}}
{{- range .Values.extraEnv }}
- {{ toJson . }}
{{- end }}
{{- if not (contains `"NODE_EXTRA_CA_CERTS"` (toJson .Values.extraEnv)) }}
- { name: NODE_EXTRA_CA_CERTS, value: {{ include "streambus.truststore" . }} }
{{- end }}
{{- end }}

{{- define "streambus.mounts" -}}
- { name: tmp, mountPath: /tmp }
{{- if include "streambus.trustBundle" . }}
- { name: trust-bundle, mountPath: /etc/streambus-trust, readOnly: true }
{{- end }}
{{- if .Values.backup.claimName }}
- { name: backup, mountPath: /mnt/backup }
{{- end }}
{{- range .Values.extraVolumeMounts }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{- define "streambus.volumes" -}}
- name: tmp
  emptyDir: {}
{{- range $kind, $source := include "streambus.trustBundle" . | default "{}" | fromJson }}
- name: trust-bundle
  {{ $kind }}:
    {{ eq $kind "secret" | ternary "secretName" "name" }}: {{ quote $source.name }}
    items: [{ key: {{ quote $source.key }}, path: authority.pem }]
{{- end }}
{{- with .Values.backup.claimName }}
- name: backup
  persistentVolumeClaim: { claimName: {{ quote . }} }
{{- end }}
{{- range .Values.extraVolumes }}
- {{ toJson . }}
{{- end }}
{{- end }}
