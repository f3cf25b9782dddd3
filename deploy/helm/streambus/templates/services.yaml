{{- $name := .Release.Name -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
spec:
  # Clients and brokers connect to individual brokers by name.
  clusterIP: None
  # Brokers become ready together, so each has to be resolvable before it is ready.
  publishNotReadyAddresses: true
  selector: { app: {{ $name }} }
  ports:
    - { name: kafka, port: 9092 }
    - { name: peer, port: 9093 }
    - { name: admin, port: 9644 }
{{- $external := .Values.external }}
{{- if $external.enabled }}
{{- range $id := until (int .Values.replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $id }}-external
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
  {{- with $external.annotations }}
  annotations: {{ toJson . | replace "{id}" (toString $id) }}
  {{- end }}
spec:
  type: {{ $external.type }}
  # A broker still leads partitions during preStop, and serves consumers when its disk is full.
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $id }} }
  {{- with $external.sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  ports:
    - name: external
      port: 9094
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.firstNodePort $id }}
      {{- end }}
{{- end }}
{{- end }}
