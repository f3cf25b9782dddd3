{{- $name := .Release.Name -}}
{{- if .Values.disruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: {{ $name }} }
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name)) | nindent 4 }}
spec:
  {{- /* serviceName, podManagementPolicy, selector and volumeClaimTemplates are immutable in running clusters. */}}
  serviceName: {{ $name }}
  replicas: {{ ternary 0 (int .Values.replicas) .Values.stopped }}
  # No broker is ready before it has found a majority.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app: {{ $name }} }
  template:
    metadata:
      labels: {{- include "streambus.labels" (list $ "broker" (dict "app" $name) .Values.podLabels) | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      # The longest that preStop can take, plus shutdown.timeout.ms.
      terminationGracePeriodSeconds: {{ add .Values.preStopTimeoutSeconds 30 (div (get .Values.config "shutdown.timeout.ms") 1000) }}
      {{- include "streambus.pod" . | nindent 6 }}
      {{- with .Values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.nodeSpread }}
          labelSelector:
            matchLabels: { app: {{ $name }} }
      {{- if .Values.zones.enabled }}
        - topologyKey: {{ .Values.zones.nodeLabel }}
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app: {{ $name }} }
      initContainers:
        - name: zone
          {{- include "streambus.container" . | nindent 10 }}
          command: [node, --input-type=module, --eval]
          args:
            - | {{- include "streambus.readZone" . | nindent 14 }}
          env:
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: NODE_EXTRA_CA_CERTS, value: /var/run/api/ca.crt }
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - { name: api, mountPath: /var/run/api, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      {{- end }}
      containers:
        - name: broker
          {{- include "streambus.container" . | nindent 10 }}
          command: ["sh", "-c"]
          args:
            - | {{- include "streambus.start" . | nindent 14 }}
          env:
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: JOIN_BROKER, valueFrom: { configMapKeyRef: { name: {{ $name }}-membership, key: joinBroker, optional: true } } }
            - { name: NEW_CLUSTER_ID, valueFrom: { configMapKeyRef: { name: {{ $name }}-identity, key: clusterId, optional: true } } }
            - { name: STREAMBUS_DATA_DIR, value: /var/lib/streambus }
            - { name: STREAMBUS_SSL_KEYSTORE_LOCATION, value: /etc/streambus/broker.pem }
            - { name: STREAMBUS_SSL_TRUSTSTORE_LOCATION, value: {{ include "streambus.truststore" . }} }
            - { name: STREAMBUS_ADMIN_TLS, value: "true" }
            {{- with .Values.backup.location }}
            - { name: STREAMBUS_BACKUP_LOCATION, value: {{ quote . }} }
            {{- end }}
            {{- range $key, $value := .Values.config }}
            {{- /* YAML reads the word off as false. */}}
            {{- if and (eq $key "broker.demotion.mode") (eq (toString $value) "false") }}{{ $value = "off" }}{{ end }}
            {{- /* Without toJson, a large number would be written with an exponent. */}}
            - { name: STREAMBUS_{{ $key | replace "." "_" | upper }}, value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }} }
            {{- end }}
            {{- include "streambus.env" . | trim | nindent 12 }}
          ports:
            - { name: kafka, containerPort: 9092 }
            - { name: peer, containerPort: 9093 }
            - { name: admin, containerPort: 9644 }
            {{- if .Values.external.enabled }}
            - { name: external, containerPort: 9094 }
            {{- end }}
          {{- if .Values.holdUntilHealthy }}
          # A pod is not ready before this has passed once, and both updates and evictions wait for ready pods.
          # It practically never gives up, because a restart would not help a broker that is catching up.
          startupProbe:
            httpGet: { path: /health/cluster, port: admin, scheme: HTTPS }
            {{- mergeOverwrite (dict "timeoutSeconds" 5 "periodSeconds" 5 "failureThreshold" 1000000) ((.Values.probes).startup | default dict) | toYaml | nindent 12 }}
          {{- end }}
          livenessProbe:
            httpGet: { path: /health/live, port: admin, scheme: HTTPS }
            # A hung broker responds neither to preStop nor to SIGTERM, so it does not get the pod's whole grace period.
            {{- mergeOverwrite (dict "timeoutSeconds" 5 "terminationGracePeriodSeconds" 30) ((.Values.probes).liveness | default dict) | toYaml | nindent 12 }}
          # Not /health/cluster: it describes the whole cluster, and would take working brokers out of service.
          readinessProbe:
            httpGet: { path: /health/ready, port: admin, scheme: HTTPS }
            {{- mergeOverwrite (dict "timeoutSeconds" 5) ((.Values.probes).readiness | default dict) | toYaml | nindent 12 }}
          lifecycle:
            preStop:
              exec:
                # Stops when all replicas are in sync and the quorum can spare this broker. At the deadline it stops
                # anyway: a hook cannot refuse, and the update may be what repairs the cluster.
                command:
                  - node
                  - --input-type=module
                  - --eval
                  - | {{- include "streambus.preStop" . | nindent 20 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/streambus }
            - { name: tls, mountPath: /etc/streambus, readOnly: true }
            {{- include "streambus.mounts" . | nindent 12 }}
      volumes:
        - name: tls
          secret:
            secretName: {{ include "streambus.tlsSecret" . }}
            defaultMode: 0440
            {{- if .Values.tls.certManager.enabled }}
            items:
              - { key: tls-combined.pem, path: broker.pem }
              - { key: ca.crt, path: authority.pem }
            {{- end }}
        {{- include "streambus.volumes" . | nindent 8 }}
        {{- if .Values.zones.enabled }}
        # Only the init container gets this token.
        - name: api
          projected:
            sources:
              - serviceAccountToken: { path: token, expirationSeconds: 600 }
              - configMap: { name: kube-root-ca.crt }
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec: {{- include "streambus.claimSpec" . | nindent 8 }}
