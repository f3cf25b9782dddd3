{{- $job := .Values.job }}
{{- if $job.command }}
{{- $name := .Release.Name }}
{{- $id := include "streambus.joinBroker" . }}
{{- $claim := printf "data-%s-%s" $name $id }}
{{- $existing := lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim }}
{{- if dig "metadata" "deletionTimestamp" "" $existing }}
  {{- fail (printf "claim %s is still being deleted; if an earlier job holds it, run: kubectl --namespace %s delete jobs --selector app=%s-job" $claim .Release.Namespace $name) }}
{{- end }}
{{- if and (eq $job.command "restore") (not $existing) }}
# The StatefulSet finds this claim by its name. It must outlive the job.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec: {{- include "streambus.claimSpec" . | nindent 2 }}
{{- end }}
{{- if include "streambus.isOnline" . }}
{{- range $hook, $isRollback := dict "pre-install,pre-upgrade" false "pre-rollback" true }}
---
# A rollback to this revision creates the job again, and skips the chart's checks.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-job
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
  annotations: { helm.sh/hook: {{ quote $hook }} }
data:
  isRollback: {{ quote $isRollback }}
{{- end }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  # A job is immutable, so each attempt has its own name.
  name: {{ $name }}-{{ $job.command }}-{{ .Release.Revision }}
  labels: {{- include "streambus.labels" (list $ "job" (dict "app" (print $name "-job"))) | nindent 4 }}
spec:
  # After a failure, the operator has to read the log.
  backoffLimit: 0
  template:
    metadata:
      labels: {{- include "streambus.labels" (list $ "job" (dict "app" (print $name "-job"))) | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "streambus.pod" . | nindent 6 }}
      {{- with (.Values.affinity).nodeAffinity }}
      # A new volume is created where this pod runs, and the broker has to follow it.
      affinity: { nodeAffinity: {{ toJson . }} }
      {{- end }}
      containers:
        - name: {{ $job.command }}
          {{- include "streambus.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - |
              if [ "$IS_ROLLBACK" = true ]; then
                echo "error: a rollback does not repeat a job; to start the brokers, apply your values without stopped and job" >&2
                exit 1
              fi
              exec streambus "$@"
            - job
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
          env:
            - { name: IS_ROLLBACK, valueFrom: { configMapKeyRef: { name: {{ $name }}-job, key: isRollback, optional: true } } }
            {{- include "streambus.env" . | trim | nindent 12 }}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/streambus }
            - { name: tls, mountPath: /etc/streambus, readOnly: true }
            {{- include "streambus.mounts" . | nindent 12 }}
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: {{ $claim }} }
        - name: tls
          secret:
            secretName: {{ include "streambus.tlsSecret" . }}
            optional: true
            items:
              - { key: {{ ternary "ca.crt" "authority.pem" .Values.tls.certManager.enabled }}, path: authority.pem }
        {{- include "streambus.volumes" . | nindent 8 }}
{{- end }}
