# Generated from deploy/helm/streambus: see deploy/README.md.
# Checksum: 5e3afad8f170ab79
---
apiVersion: v1
kind: Service
metadata:
  name: streambus
  labels:
    app: streambus
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: streambus
    app.kubernetes.io/name: streambus
    app.kubernetes.io/part-of: streambus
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
  labels:
    app: streambus
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: streambus
    app.kubernetes.io/name: streambus
    app.kubernetes.io/part-of: streambus
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: streambus }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: streambus
  labels:
    app: streambus
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: streambus
    app.kubernetes.io/name: streambus
    app.kubernetes.io/part-of: streambus
spec:
  serviceName: streambus
  replicas: 3
  # No broker is ready before it has found a majority.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app: streambus }
  template:
    metadata:
      labels:
        app: streambus
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: streambus
        app.kubernetes.io/name: streambus
        app.kubernetes.io/part-of: streambus
    spec:
      # The longest that preStop can take, plus shutdown.timeout.ms.
      terminationGracePeriodSeconds: 150
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: streambus }
      containers:
        - name: broker
          image: registry.example/streambus
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          command: ["sh", "-c"]
          args:
            - |
              set -e
              id="${HOSTNAME##*-}"
              # A node's kernel may lack IPv6, so only a pod with such an address listens on [::], which includes IPv4.
              case "$POD_IP" in *:*) any='[::]' ;; *) any=0.0.0.0 ;; esac
              # A new pod has a new address, which the cluster's DNS and a Java client can each take 30 seconds to notice.
              # Images up to 0.4.0 would refuse this setting.
              if (cd / && env -i PATH="$PATH" streambus config) | grep -q '^leader.rebalance.delay.seconds '; then
                export STREAMBUS_LEADER_REBALANCE_DELAY_SECONDS="${STREAMBUS_LEADER_REBALANCE_DELAY_SECONDS:-60}"
              fi
              certified() {
                node --eval '
                  const pem = fs.readFileSync("/etc/streambus/broker.pem");
                  const { X509Certificate } = require("node:crypto");
                  const certificate = new X509Certificate(pem), host = process.argv[1];
                  process.exitCode = (net.isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)) ? 0 : 1;
                ' "$1"
              }
              if [ "$JOIN_BROKER" = "$id" ] && [ ! -e /var/lib/streambus/broker.json ]; then
                echo "error: joinBroker is $id, but this volume has no cluster; restore one, or name a broker that has its data" >&2
                exit 1
              fi
              # The first three found the cluster, unless it exists already; the others join it.
              if [ -n "$JOIN_BROKER" ] && [ "$JOIN_BROKER" != "$id" ]; then
                set -- --join "streambus-$JOIN_BROKER.streambus:9093"
              elif [ "$id" -lt 3 ]; then
                set -- --peers 0@streambus-0.streambus:9093,1@streambus-1.streambus:9093,2@streambus-2.streambus:9093
                if [ -n "$NEW_CLUSTER_ID" ] && [ ! -e /var/lib/streambus/broker.json ]; then
                  export STREAMBUS_CLUSTER_ID="${STREAMBUS_CLUSTER_ID:-$NEW_CLUSTER_ID}"
                fi
              else
                set -- --join streambus-0.streambus:9093
              fi
              # Clients would reject a name that the certificate lacks, also those that work with the short name.
              if certified "$HOSTNAME.streambus.$POD_NAMESPACE.svc"; then
                set -- "$@" --advertised-listeners "SSL://$HOSTNAME.streambus.$POD_NAMESPACE.svc:9092"
              else
                echo "warning: the certificate lacks *.streambus.$POD_NAMESPACE.svc, so clients of other namespaces cannot connect; add it, and restart the pods" >&2
                set -- "$@" --advertised-listeners "SSL://$HOSTNAME.streambus:9092"
              fi
              exec streambus start --node-id "$id" "$@" --listeners "SSL://$any:9092" \
                --peer-listen "$any:9093" --peer-advertise "$HOSTNAME.streambus:9093" --admin-listen "$any:9644"
          env:
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: JOIN_BROKER, valueFrom: { configMapKeyRef: { name: streambus-membership, key: joinBroker, optional: true } } }
            - { name: NEW_CLUSTER_ID, valueFrom: { configMapKeyRef: { name: streambus-identity, key: clusterId, optional: true } } }
            - { name: STREAMBUS_DATA_DIR, value: /var/lib/streambus }
            - { name: STREAMBUS_SSL_KEYSTORE_LOCATION, value: /etc/streambus/broker.pem }
            - { name: STREAMBUS_SSL_TRUSTSTORE_LOCATION, value: /etc/streambus/authority.pem }
            - { name: STREAMBUS_ADMIN_TLS, value: "true" }
            - { name: STREAMBUS_AUTHORIZER_CLASS_NAME, value: "StandardAuthorizer" }
            - { name: STREAMBUS_DEFAULT_REPLICATION_FACTOR, value: "3" }
            - { name: STREAMBUS_MIN_INSYNC_REPLICAS, value: "2" }
            - { name: STREAMBUS_PEER_TLS, value: "required" }
            - { name: STREAMBUS_SSL_CLIENT_AUTH, value: "required" }
            - { name: STREAMBUS_SUPER_USERS, value: "User:CN=admin" }
            - { name: STREAMBUS_UPGRADE_AUTO_FINALIZE, value: "false" }
            - { name: NODE_EXTRA_CA_CERTS, value: /etc/streambus/authority.pem }
          ports:
            - { name: kafka, containerPort: 9092 }
            - { name: peer, containerPort: 9093 }
            - { name: admin, containerPort: 9644 }
          livenessProbe:
            httpGet: { path: /health/live, port: admin, scheme: HTTPS }
            # A hung broker responds neither to preStop nor to SIGTERM, so it does not get the pod's whole grace period.
            terminationGracePeriodSeconds: 30
            timeoutSeconds: 5
          # Not /health/cluster: it describes the whole cluster, and would take working brokers out of service.
          readinessProbe:
            httpGet: { path: /health/ready, port: admin, scheme: HTTPS }
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                # Stops when all replicas are in sync and the quorum can spare this broker. At the deadline it stops
                # anyway: a hook cannot refuse, and the update may be what repairs the cluster.
                command:
                  - node
                  - --input-type=module
                  - --eval
                  - |
                    import { get } from 'node:https';
                    import { json } from 'node:stream/consumers';
                    // Like a kubelet's probe, it verifies no certificate: the broker is in this pod, and its CA may be changing.
                    const options = { family: 4, rejectUnauthorized: false };
                    let last, body;
                    const passes = (path, statuses) => new Promise((resolve) => {
                      [last, body] = [path, undefined];
                      get(`https://localhost:9644${path}`, { ...options, signal: AbortSignal.timeout(5000) })
                        .on('response', async (response) => {
                          body = await json(response).catch(() => undefined);
                          resolve(statuses.includes(response.statusCode));
                        })
                        .on('error', ({ code }) => resolve(code === 'ECONNREFUSED'));
                    });
                    const mayStop = async () => {
                      // A broker that is not ready, such as a drained one, never reports a healthy cluster.
                      if (await passes('/health/ready', [503])) return passes('/health/stop', [200]);
                      // Images up to 0.4.0 have no /health/stop, and respond with 401 or 404.
                      return (await passes('/health/cluster', [200])) && passes('/health/stop', [200, 401, 404]);
                    };
                    const end = Date.now() + 120 * 1000;
                    let isSafe = true;
                    while (Date.now() < end) {
                      isSafe = await mayStop();
                      // Partitions would otherwise move to a new pod that clients cannot resolve yet.
                      if (isSafe && !body?.delaySeconds) break;
                      await new Promise((next) => setTimeout(next, 1000));
                    }
                    // The pod stops all the same, but Kubernetes shows only a hook that fails.
                    if (!isSafe) console.error(`timed out waiting for ${last}`);
                    process.exit(isSafe ? 0 : 1);
          resources:
            limits:
              memory: 4Gi
            requests:
              cpu: "1"
              memory: 4Gi
          volumeMounts:
            - { name: data, mountPath: /var/lib/streambus }
            - { name: tls, mountPath: /etc/streambus, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tls
          secret:
            secretName: "streambus-tls"
            defaultMode: 0440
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
