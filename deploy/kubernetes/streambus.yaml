# Three brokers with TLS and a volume each. docs/guides/kubernetes.md describes the secret, the image and upgrades.
apiVersion: v1
kind: Service
metadata:
  name: streambus
  labels: { app: streambus }
spec:
  # Clients and brokers connect to individual brokers by name.
  clusterIP: None
  # Brokers become ready together, so each has to be resolvable before it is ready.
  publishNotReadyAddresses: true
  selector: { app: streambus }
  ports:
    - { name: kafka, port: 9092 }
    - { name: peer, port: 9093 }
    - { name: admin, port: 9644 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: streambus
  labels: { app: streambus }
spec:
  # Nodes are drained one broker at a time.
  maxUnavailable: 1
  selector:
    matchLabels: { app: streambus }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: streambus
  labels: { app: streambus }
spec:
  serviceName: streambus
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app: streambus }
  template:
    metadata:
      labels: { app: streambus }
    spec:
      # The longest that preStop can take, plus shutdown.timeout.ms.
      terminationGracePeriodSeconds: 150
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          # DoNotSchedule leaves a broker pending rather than placing two on one node.
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: streambus }
      containers:
        - name: broker
          image: registry.example/streambus
          command: ["sh", "-c"]
          args:
            - |
              id="${HOSTNAME##*-}"
              # The first three form the cluster; the others join it.
              if [ "$id" -lt 3 ]; then
                set -- --peers 0@streambus-0.streambus:9093,1@streambus-1.streambus:9093,2@streambus-2.streambus:9093
              else
                set -- --join streambus-0.streambus:9093
              fi
              exec streambus start --node-id "$id" "$@" \
                --listeners SSL://0.0.0.0:9092 --advertised-listeners "SSL://$HOSTNAME.streambus:9092" \
                --peer-listen 0.0.0.0:9093 --peer-advertise "$HOSTNAME.streambus:9093" --admin-listen 0.0.0.0:9644
          env:
            - { name: STREAMBUS_DATA_DIR, value: /var/lib/streambus }
            - { name: STREAMBUS_SSL_KEYSTORE_LOCATION, value: /etc/streambus/broker.pem }
            - { name: STREAMBUS_SSL_TRUSTSTORE_LOCATION, value: /etc/streambus/authority.pem }
            - { name: STREAMBUS_SSL_CLIENT_AUTH, value: required }
            - { name: STREAMBUS_PEER_TLS, value: required }
            - { name: STREAMBUS_ADMIN_TLS, value: "true" }
            - { name: STREAMBUS_AUTHORIZER_CLASS_NAME, value: StandardAuthorizer }
            - { name: STREAMBUS_SUPER_USERS, value: "User:CN=admin" }
            - { name: STREAMBUS_DEFAULT_REPLICATION_FACTOR, value: "3" }
            - { name: STREAMBUS_MIN_INSYNC_REPLICAS, value: "2" }
            # An upgrade can be rolled back until "streambus cluster upgrade finalize".
            - { name: STREAMBUS_UPGRADE_AUTO_FINALIZE, value: "false" }
            # For preStop.
            - { name: NODE_EXTRA_CA_CERTS, value: /etc/streambus/authority.pem }
          ports:
            - { name: kafka, containerPort: 9092 }
            - { name: peer, containerPort: 9093 }
            - { name: admin, containerPort: 9644 }
          livenessProbe:
            httpGet: { path: /health/live, port: admin, scheme: HTTPS }
            timeoutSeconds: 5
          # Not /health/cluster: it describes the whole cluster, and would take working brokers out of service.
          readinessProbe:
            httpGet: { path: /health/ready, port: admin, scheme: HTTPS }
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                # Stops when all replicas are in sync, so that an update never has two brokers behind. After two minutes
                # it stops anyway: the update may be what repairs the cluster.
                command:
                  - node
                  - --input-type=module
                  - --eval
                  - |
                    const url = `https://${process.env.HOSTNAME}.streambus:9644/health/cluster`;
                    const isDown = (error) => error.cause?.code === 'ECONNREFUSED';
                    const mayStop = () => fetch(url).then(({ ok }) => ok, isDown);
                    const end = Date.now() + 120_000;
                    while (Date.now() < end && !(await mayStop())) await new Promise((next) => setTimeout(next, 1000));
          resources:
            requests: { cpu: "1", memory: 4Gi }
            limits: { memory: 4Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/streambus }
            - { name: tls, mountPath: /etc/streambus, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tls
          secret:
            secretName: streambus-tls
            defaultMode: 0440
            # For a secret of cert-manager:
            # items:
            #   - { key: tls-combined.pem, path: broker.pem }
            #   - { key: ca.crt, path: authority.pem }
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 100Gi
