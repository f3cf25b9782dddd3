{{- $job := .Values.job }}
{{- if $job.command }}
{{- $name := .Release.Name }}
{{- $id := include "streambus.joinBroker" . }}
{{- $claim := printf "data-%s-%s" $name $id }}
{{- if and (eq $job.command "restore") (not (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim)) }}
# The StatefulSet finds this claim by its name. It must outlive the job.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  labels: { app: {{ $name }} }
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec: {{- include "streambus.claimSpec" . | nindent 2 }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  # A job is immutable, so each attempt has its own name.
  name: {{ $name }}-{{ $job.command }}-{{ .Release.Revision }}
  labels: { app: {{ $name }}-job }
spec:
  # A failure needs a decision, such as accepting a loss.
  backoffLimit: 0
  template:
    metadata:
      labels: { app: {{ $name }}-job }
    spec:
      restartPolicy: Never
      {{- include "streambus.pod" . | nindent 6 }}
      {{- with .Values.affinity.nodeAffinity }}
      # A new volume is created where this pod runs, and the broker has to follow it.
      affinity: { nodeAffinity: {{ toJson . }} }
      {{- end }}
      containers:
        - name: {{ $job.command }}
          {{- include "streambus.container" . | nindent 10 }}
          command: [streambus]
          args:
            {{- if eq $job.command "restore" }}
            - restore
            - --node-id={{ $id }}
            - {{ print "--from=" ($job.from | default .Values.backup.location) | quote }}
            {{- with $job.until }}
            - {{ print "--until=" . | quote }}
            {{- end }}
            {{- with $job.cluster }}
            - {{ print "--cluster=" . | quote }}
            {{- end }}
            {{- else }}
            - cluster
            - recover
            {{- end }}
            - --data-dir=/var/lib/streambus
            {{- if $job.acceptLoss }}
            - --accept-loss
            {{- end }}
          env: {{ toJson .Values.extraEnv }}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/streambus }
            {{- include "streambus.mounts" . | nindent 12 }}
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: {{ $claim }} }
        {{- include "streambus.volumes" . | nindent 8 }}
{{- end }}
