/** Settings for listeners, authentication and authorization. */
export const accessSettings = {
  'kafka.listen': {
    section: 'Listeners',
    type: 'address',
    minPort: 0,
    default: '127.0.0.1:9092',
    documentation:
      'The address on which Kafka clients connect, without TLS or authentication. Port 0 selects a free port. "listeners" replaces it.',
  },
  'kafka.advertise': {
    section: 'Listeners',
    type: 'address',
    minPort: 1,
    none: { word: 'auto', meaning: 'the address on which the connection of the client arrived' },
    default: 'auto',
    documentation:
      'The address that clients are given for this broker with kafka.listen. Set it if the broker is behind a proxy or a mapped port.',
  },
  listeners: {
    section: 'Listeners',
    type: 'listeners',
    minPort: 0,
    none: { word: 'auto', meaning: 'one listener, PLAINTEXT, on the address of kafka.listen' },
    default: 'auto',
    kafkaNote: 'only listeners for clients; peer.listen is the address for other brokers and controllers',
    documentation:
      'The addresses on which Kafka clients connect, by the names of their listeners. A name is a protocol, or is in listener.security.protocol.map.',
  },
  'advertised.listeners': {
    section: 'Listeners',
    type: 'listeners',
    minPort: 1,
    none: { word: 'auto', meaning: 'the addresses of listeners' },
    default: 'auto',
    documentation:
      'The addresses that clients are given for this broker: each client gets the one of the listener that it uses. A listener that is not named here has its own address. Required for listeners on 0.0.0.0 or [::], as clients cannot connect to these.',
  },
  'listener.security.protocol.map': {
    section: 'Listeners',
    type: 'protocolMap',
    none: { word: 'auto', meaning: 'each listener is named after its protocol' },
    default: 'auto',
    documentation:
      'The protocols of listeners by name. SSL is TLS, and SASL means authentication. PLAINTEXT has neither.',
  },
  'admin.listen': {
    section: 'Listeners',
    type: 'address',
    minPort: 0,
    none: { word: 'none', meaning: 'no admin listener' },
    default: '127.0.0.1:9644',
    documentation: 'The address of the HTTP server for health checks and metrics. Port 0 selects a free port.',
  },
  'admin.console': {
    section: 'Listeners',
    type: 'boolean',
    default: 'true',
    documentation: 'Whether the admin listener serves the console, where users read records and manage the cluster.',
  },
  'schema.registry': {
    section: 'Listeners',
    type: 'boolean',
    default: 'true',
    documentation:
      'Whether the listeners for Kafka clients also serve the schema registry, over HTTP on the same port. The registry authenticates users as its listener does Kafka clients.',
  },
  'delete.schemas.topic.enable': {
    section: 'Listeners',
    type: 'boolean',
    default: 'false',
    isDynamic: true,
    documentation:
      'Whether the topic _schemas can be deleted while the schema registry is on. Set it to replace that topic by a mirror or a restore.',
  },
  'schema.registry.allowed.hosts': {
    section: 'Listeners',
    type: 'text',
    format: 'hosts',
    none: { word: 'none', meaning: 'no further names' },
    default: 'none',
    documentation:
      'Additional host names under which the schema registry is served on PLAINTEXT listeners, such as that of a load balancer. Advertised names, IP addresses and names without a public domain always work. Other names are refused, as a protection against DNS rebinding.',
  },
  'admin.login': {
    section: 'Listeners',
    type: 'choice',
    values: ['all', 'console', 'remote', 'none'],
    default: 'console',
    documentation:
      'Which requests to the admin listener need a user\'s name and password. "all": those for the console, its HTTP API and the metrics. "console": those for the console and its HTTP API. "remote": as "console", but requests from this machine need no login if a Kafka listener needs no authentication either. Never use it if a reverse proxy runs on this machine. "none": no request. Anyone who can reach the address uses the console as "User:ANONYMOUS".',
  },
  'listen.insecure': {
    section: 'Listeners',
    type: 'boolean',
    default: 'false',
    documentation:
      'Whether listeners may use addresses that other machines can reach, although they lack TLS or authentication.',
  },
  'admin.user': {
    section: 'Security',
    type: 'text',
    format: 'user',
    none: { word: 'none', meaning: 'no administrator' },
    default: 'none',
    documentation:
      'The first administrator. It is created with the password in admin.password.file when the cluster has no users, and is a super user.',
  },
  'admin.password.file': {
    section: 'Security',
    type: 'text',
    format: 'file',
    none: { word: 'none', meaning: 'the administrator exists' },
    default: 'none',
    documentation:
      'A file with the password of admin.user, which other users of the machine cannot read. It is applied only when the cluster has no users, or with admin.password.reset.',
  },
  'admin.password.reset': {
    section: 'Security',
    type: 'boolean',
    default: 'false',
    documentation:
      'Whether each start sets the password of admin.user from admin.password.file, and creates that user if it is missing. Use it for one start, when the administrator is locked out.',
  },
  'authorizer.class.name': {
    section: 'Security',
    type: 'choice',
    values: ['StandardAuthorizer', 'org.apache.kafka.metadata.authorizer.StandardAuthorizer', 'none'],
    none: {
      word: 'auto',
      meaning: 'StandardAuthorizer on a broker with a listener that requires SASL or a client certificate',
    },
    default: 'auto',
    documentation:
      'Whether requests are authorized. ACLs grant permissions; without an ACL, only super users have access. "none" lets every client do everything.',
  },
  'super.users': {
    section: 'Security',
    type: 'text',
    format: 'principals',
    none: { word: 'none', meaning: 'only admin.user' },
    default: 'none',
    documentation:
      'Users that may do everything, regardless of ACLs. User:ANONYMOUS is every client of a listener without authentication. Use the same value on all brokers.',
  },
  'scram.export.users': {
    section: 'Security',
    type: 'text',
    format: 'principals',
    none: { word: 'none', meaning: 'only super users and users with Alter on the cluster' },
    default: 'none',
    documentation:
      'Users whose mirrors may read the password hashes of all users. They also need an ACL for ClusterAction on the cluster. Use the same value on all brokers.',
  },
  'allow.everyone.if.no.acl.found': {
    section: 'Security',
    type: 'boolean',
    default: 'false',
    documentation: 'Whether every client may use a resource that has no ACL.',
  },
  'connections.max.reauth.ms': {
    section: 'Security',
    type: 'integer',
    min: 0,
    max: 9_007_199_254_740_991,
    unit: 'ms',
    default: '0',
    documentation:
      'Time after which a client has to re-authenticate, which current clients do automatically on the same connection. 0: only when its token expires.',
    atLimit: 'the next request closes the connection',
  },
  'audit.log.file': {
    section: 'Security',
    type: 'text',
    format: 'file',
    none: { word: 'none', meaning: 'the log of the broker' },
    default: 'none',
    documentation:
      'The file to which the audit log is appended, as lines of JSON: who has changed what, or tried to. Read by "streambus start".',
  },
  'connection.failed.authentication.delay.ms': {
    section: 'Security',
    type: 'integer',
    min: 0,
    max: 10_000,
    unit: 'ms',
    default: '100',
    documentation: 'Delay before a client is told that its authentication failed.',
  },
  'login.timeout.ms': {
    section: 'Security',
    type: 'integer',
    min: 1_000,
    max: 600_000,
    unit: 'ms',
    default: '10000',
    documentation:
      'Timeout for the TLS handshake and authentication of a client. Time spent waiting for the broker does not count.',
    atLimit: 'the connection is closed',
  },
  'login.max.connections': {
    section: 'Security',
    type: 'integer',
    min: 1,
    max: 1_000_000,
    unit: 'connections',
    default: '1000',
    documentation:
      'The maximum number of connections whose clients have not completed their TLS handshake or authentication. They are part of max.connections.',
    atLimit: 'a new connection replaces the oldest one of the address that has most of them',
  },
  'sasl.server.max.receive.size': {
    section: 'Security',
    type: 'integer',
    min: 1024,
    max: 2_147_483_647,
    unit: 'bytes',
    default: '65536',
    kafkaDefault: '524288',
    documentation: 'Maximum size of a request before the client has authenticated.',
    atLimit: 'the connection is closed',
  },
} as const;
