{{- $name := .Release.Name }}
{{- $manager := .Values.tls.certManager }}
{{- if $manager.enabled }}
{{- $service := printf "%s.%s" $name .Release.Namespace }}
{{- $names := list "streambus-broker" $name $service (print $service ".svc") (print $service ".svc." $manager.clusterDomain) (print "*." $service ".svc") }}
{{- range $id := until (int .Values.replicas) }}
  {{- /* A broker that started with an earlier certificate advertises its short name until it restarts. */}}
  {{- $names = append $names (printf "%s-%d.%s" $name $id $name) }}
  {{- if $.Values.external.enabled }}
    {{- $names = append $names (replace "{id}" (toString $id) $.Values.external.host) }}
  {{- end }}
{{- end }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "broker") | nindent 4 }}
spec:
  secretName: {{ include "streambus.tlsSecret" . }}
  commonName: streambus-broker
  dnsNames: {{- concat $names ($manager.extraDnsNames | default list) | uniq | toYaml | nindent 4 }}
  usages: [digital signature, server auth, client auth]
  privateKey: { algorithm: ECDSA, encoding: PKCS8 }
  additionalOutputFormats: [{ type: CombinedPEM }]
  issuerRef: {{ toJson $manager.issuerRef }}
{{- if .Values.admin.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-admin
  labels: {{- include "streambus.labels" (list $ "admin") | nindent 4 }}
spec:
  secretName: {{ include "streambus.adminSecret" . }}
  commonName: admin
  usages: [digital signature, client auth]
  privateKey: { algorithm: ECDSA, encoding: PKCS8 }
  additionalOutputFormats: [{ type: CombinedPEM }]
  issuerRef: {{ toJson $manager.issuerRef }}
{{- end }}
{{- end }}
