{{- if .Values.admin.enabled }}
{{- $name := print .Release.Name "-admin" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "admin") | nindent 4 }}
data:
  client.properties: |
    bootstrap.servers={{ .Release.Name }}:9092
    security.protocol=SSL
    ssl.keystore.type=PEM
    ssl.keystore.location=/etc/streambus/client.pem
    ssl.truststore.type=PEM
    ssl.truststore.location={{ include "streambus.truststore" . }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "admin") | nindent 4 }}
spec:
  selector:
    matchLabels: { app: {{ $name }} }
  template:
    metadata:
      labels: {{- include "streambus.labels" (list $ "admin" (dict "app" $name)) | nindent 8 }}
    spec:
      terminationGracePeriodSeconds: 1
      {{- include "streambus.pod" . | nindent 6 }}
      containers:
        - name: admin
          {{- include "streambus.container" . | nindent 10 }}
          command: [sleep, infinity]
          env:
            - { name: STREAMBUS_COMMAND_CONFIG, value: /etc/streambus-admin/client.properties }
            {{- with .Values.admin.strict }}
            - { name: STREAMBUS_STRICT, value: {{ quote . }} }
            {{- end }}
            {{- include "streambus.env" . | trim | nindent 12 }}
          resources: {{ toJson .Values.admin.resources }}
          volumeMounts:
            - { name: tls, mountPath: /etc/streambus, readOnly: true }
            - { name: connection, mountPath: /etc/streambus-admin, readOnly: true }
            {{- include "streambus.mounts" . | nindent 12 }}
      volumes:
        - name: tls
          secret:
            secretName: {{ include "streambus.adminSecret" . }}
            defaultMode: 0440
            {{- if .Values.tls.certManager.enabled }}
            items:
              - { key: tls-combined.pem, path: client.pem }
              - { key: ca.crt, path: authority.pem }
            {{- end }}
        - name: connection
          configMap: { name: {{ $name }} }
        {{- include "streambus.volumes" . | nindent 8 }}
{{- end }}
