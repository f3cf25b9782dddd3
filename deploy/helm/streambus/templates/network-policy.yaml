{{- $name := .Release.Name }}
{{- $policy := .Values.networkPolicy | default dict }}
{{- if $policy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
spec:
  podSelector:
    matchLabels: { app: {{ $name }} }
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: { matchLabels: { app: {{ $name }} } } }]
    {{- if .Values.admin.enabled }}
    - from: [{ podSelector: { matchLabels: { app: {{ $name }}-admin } } }]
      ports: [{ port: 9092 }, { port: 9644 }]
    {{- end }}
    {{- /* A rule with an empty "from" would admit all sources. */}}
    {{- with $policy.clients }}
    - from: {{ toJson . }}
      ports: [{ port: 9092 }]
    {{- end }}
    {{- with $policy.admin }}
    - from: {{ toJson . }}
      ports: [{ port: 9644 }]
    {{- end }}
    {{- if .Values.external.enabled }}
    # Nodes and load balancers may replace the source address, so external.sourceRanges restricts this port.
    - ports: [{ port: 9094 }]
    {{- end }}
{{- end }}
