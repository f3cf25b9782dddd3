{{- /* What a broker with an empty volume does. Like the volumes, it outlasts "helm rollback" and "helm uninstall". */}}
{{- $name := .Release.Name }}
{{- $namespace := .Release.Namespace }}
{{- $join := include "streambus.joinBroker" . }}
{{- $earlier := lookup "v1" "ConfigMap" $namespace (print $name "-membership") | dig "data" "joinBroker" "" }}
{{- $isNew := and .Release.IsInstall (include "streambus.isOnline" .) (not (lookup "apps/v1" "StatefulSet" $namespace $name)) }}
{{- range until (int .Values.replicas) }}
  {{- $isNew = and $isNew (not (lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-%d" $name .))) }}
{{- end }}

{{- if $join }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-membership
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
  annotations: { helm.sh/resource-policy: keep }
data:
  # Not in the pod template: it is changed while a broker is down, when a rolling update would stop a second one.
  joinBroker: {{ quote $join }}
{{- else if $isNew }}
# Deletes the joinBroker of an earlier release whose volumes are gone.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-membership
  annotations: { helm.sh/hook: pre-install, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded" }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-identity
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
  annotations: { helm.sh/hook: pre-install }
data:
  {{- /* Not random: a cluster that is installed again on empty volumes must notice its predecessor's backup. */}}
  {{- $site := lookup "v1" "ConfigMap" $namespace "kube-root-ca.crt" | dig "data" "ca.crt" "" }}
  {{- /* With --create-namespace, the namespace does not exist yet. All namespaces get the same certificate. */}}
  {{- if not (or $site (hasKey .Values.config "cluster.id")) }}
    {{- $site = lookup "v1" "ConfigMap" "default" "kube-root-ca.crt" | dig "data" "ca.crt" "" }}
  {{- end }}
  clusterId: {{ list $site $namespace $name | toJson | sha256sum | trunc 22 | quote }}
{{- else if $earlier }}
  {{- fail (printf "keep joinBroker: %s in your values, or brokers with empty volumes could found a second cluster" $earlier) }}
{{- end }}
