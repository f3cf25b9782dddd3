{{- $name := .Release.Name }}
{{- $monitoring := .Values.monitoring }}
{{- if $monitoring.enabled }}
{{- $secret := $monitoring.secretName | default (print $name "-prometheus") | quote -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "broker" $monitoring.labels) | nindent 4 }}
spec:
  selector:
    matchLabels: { app: {{ $name }} }
  podMetricsEndpoints:
    - port: admin
      scheme: https
      relabelings:
        # The alerts and the dashboard select brokers by this label.
        - { action: replace, targetLabel: job, replacement: streambus }
        # The alerts group by this label, so each cluster in one Prometheus needs its own value.
        - action: replace
          sourceLabels: [__meta_kubernetes_namespace]
          targetLabel: broker_cluster
          {{- if ne $name "streambus" }}
          replacement: ${1}/{{ $name }}
          {{- end }}
      basicAuth:
        username: { name: {{ $secret }}, key: username }
        password: { name: {{ $secret }}, key: password }
      tlsConfig:
        {{- with include "streambus.trustBundle" . }}
        ca: {{ . }}
        {{- else }}
        ca: { secret: { name: {{ include "streambus.tlsSecret" . }}, key: {{ ternary "ca.crt" "authority.pem" .Values.tls.certManager.enabled }} } }
        {{- end }}
        serverName: {{ $name }}
{{- end }}
{{- with $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "broker" $monitoring.labels) | nindent 4 }}
spec:
  groups: {{- (fromYaml .).groups | required "monitoring.rules must be the contents of a rules file: use --set-file" | toYaml | nindent 4 }}
{{- end }}
{{- with $monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  labels: {{- include "streambus.labels" (list $ "broker" (dict "grafana_dashboard" "1")) | nindent 4 }}
data:
  streambus.json: {{ mustFromJson . | toJson | quote }}
{{- end }}
