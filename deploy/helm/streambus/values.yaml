# The release's name is the name of the StatefulSet and its service, and stands for NAME below.

# An image built from deploy/container, with its tag or digest.
image: registry.example/streambus
# Names of secrets.
imagePullSecrets: []

# At least 3. Run "streambus cluster remove" before you lower it.
replicas: 3
# Stops all brokers, and keeps their volumes and services.
stopped: false
# The id of a broker that has the cluster's data. Brokers with an empty volume then join it, and never found a cluster.
# Set it for a restore, a recovery or a lost volume, and keep it. Changing it restarts no pod.
joinBroker: null

# Kubernetes refuses to change these two after the installation. To enlarge the volumes, edit their claims.
storage:
  size: 100Gi
  # null selects the default class.
  className: null

# The broker derives its memory budgets from the limit, which must be at least 1Gi.
resources:
  requests: { cpu: "1", memory: 4Gi }
  limits: { memory: 4Gi }

# Broker settings, except those that the chart derives, such as listeners. Put secret ones into extraEnv.
# leader.rebalance.delay.seconds is 60 unless you set it, if the image has that setting.
config:
  ssl.client.auth: required
  peer.tls: required
  authorizer.class.name: StandardAuthorizer
  super.users: User:CN=admin
  default.replication.factor: 3
  min.insync.replicas: 2
  # An upgrade can be rolled back until "streambus cluster upgrade finalize".
  upgrade.auto.finalize: false

tls:
  # The secret with broker.pem and authority.pem, or the one that cert-manager writes. Default: NAME-tls.
  secretName: ""
  # The CAs that all pods and Prometheus trust, instead of the one in their secret. It can hold an old and a new CA.
  trustBundle:
    # Name one of these.
    configMapName: ""
    secretName: ""
    key: ca.crt
  certManager:
    enabled: false
    # The name and kind of an issuer that provides ca.crt.
    issuerRef: {}
    clusterDomain: cluster.local
    extraDnsNames: []

# A pod for the command line, with the permissions of the client "admin".
admin:
  enabled: true
  # The secret with client.pem and authority.pem, or the one that cert-manager writes. Default: NAME-admin.
  secretName: ""
  # STREAMBUS_STRICT of the commands. Set "0.5" for a new release; it has no default, because an upgrade must not fail your scripts.
  strict: ""
  # "restore --jobs" holds a queue's jobs in memory.
  resources:
    requests: { cpu: 10m, memory: 128Mi }
    limits: { memory: 2Gi }

# A listener and a service for each broker, for clients outside Kubernetes.
external:
  enabled: false
  # LoadBalancer (port 9094) or NodePort (firstNodePort plus the broker's id).
  type: LoadBalancer
  firstNodePort: 30094
  # The DNS name at which clients reach a broker. Here and in the annotations, {id} stands for the broker's id.
  host: ""
  annotations: {}
  # SSL for client certificates, or SASL_SSL for passwords.
  protocol: SSL
  # The networks that may reach the load balancers. Default: all.
  sourceRanges: []

backup:
  # s3://BUCKET/PREFIX, or file:/mnt/backup with claimName.
  location: ""
  # A secret whose keys become environment variables, such as AWS_ACCESS_KEY_ID.
  secretName: ""
  # A ReadWriteMany claim, which is mounted at /mnt/backup.
  claimName: ""

# A job on the volume of joinBroker, while the brokers are stopped.
job:
  # restore or recover.
  command: ""
  # Without it, recover only shows what may be lost, and restore fails after it has restored an incomplete backup.
  acceptLoss: false
  # Options of restore. The default of "from" is backup.location.
  from: ""
  until: ""
  cluster: ""

monitoring:
  # A PodMonitor for the Prometheus Operator.
  enabled: false
  # The secret with username and password. Default: NAME-prometheus.
  secretName: ""
  # Labels by which Prometheus selects the PodMonitor and the PrometheusRule.
  labels: {}
  # The contents of the alert rules and of the Grafana dashboard: pass them with --set-file.
  rules: ""
  dashboard: ""

# Nodes are drained one broker at a time.
disruptionBudget:
  enabled: true
# How long a stopping broker waits for all replicas to be in sync, and for the quorum to have a majority without it.
preStopTimeoutSeconds: 120
# A new pod becomes ready only once the cluster is healthy. Node drains, and the update that has replaced it, then wait without a deadline.
holdUntilHealthy: false

# Timing fields of the brokers' probes, such as failureThreshold. Each probe has timeoutSeconds: 5.
probes:
  # With terminationGracePeriodSeconds: 30, a hung broker is killed after about a minute.
  liveness: {}
  readiness: {}
  # The probe of holdUntilHealthy.
  startup: {}

# Admits only the release's own pods to the brokers, and these sources, each a "from" entry of a NetworkPolicy.
networkPolicy:
  enabled: false
  # Port 9092.
  clients: []
  # Port 9644: metrics and the console.
  admin: []

# Spreads brokers over zones, and sets broker.rack. It adds a ClusterRole that reads nodes.
zones:
  enabled: false
  nodeLabel: topology.kubernetes.io/zone
# DoNotSchedule leaves a broker pending rather than spreading brokers unevenly over nodes.
nodeSpread: ScheduleAnyway

# With zones or annotations, the chart creates the service account NAME. Otherwise pods use the namespace's default.
serviceAccount:
  # An existing one to use instead.
  name: ""
  annotations: {}

# These apply to the brokers, the job and the admin pod.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
nodeSelector: {}
tolerations: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# These apply to the brokers only.
affinity: {}
priorityClassName: ""
podLabels: {}
podAnnotations: {}
