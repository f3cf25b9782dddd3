/** How brokers find each other, and copy partitions. */
export const clusterSettings = {
  'peer.listen': {
    section: 'Cluster',
    type: 'address',
    minPort: 1,
    none: {
      word: 'auto',
      meaning:
        "this broker's address in peers; with join, port 9093 on the host of kafka.listen; otherwise no listener",
    },
    default: 'auto',
    documentation: 'The address on which other brokers connect.',
  },
  'peer.advertise': {
    section: 'Cluster',
    type: 'address',
    minPort: 1,
    none: { word: 'auto', meaning: 'the address of peer.listen' },
    default: 'auto',
    documentation:
      'The address that other brokers are given for this one. Set it if peer.listen is behind a mapped port or is 0.0.0.0.',
  },
  peers: {
    section: 'Cluster',
    type: 'peers',
    none: { word: 'none', meaning: 'a cluster of one broker' },
    default: 'none',
    kafkaNames: ['controller.quorum.voters'],
    kafkaNote: 'the same list on every broker; every broker can be the controller',
    documentation:
      'The first brokers of a new cluster, including this one. Give each of them the same list. They are the voters of the metadata quorum.',
  },
  'join.strict.listeners': {
    section: 'Cluster',
    type: 'boolean',
    default: 'false',
    documentation:
      'Whether this broker refuses to admit a new broker that lacks a listener which all running brokers have. If false, it logs a warning.',
  },
  join: {
    section: 'Cluster',
    type: 'address',
    minPort: 1,
    none: { word: 'none', meaning: 'the broker starts a cluster, or has already joined one' },
    default: 'none',
    kafkaNames: ['controller.quorum.bootstrap.servers'],
    kafkaNote: 'for a broker that is added to a running cluster',
    documentation:
      'The peer address of any broker in the running cluster that this broker joins. Later, this broker asks there again whenever it finds no controller, in case addresses have changed.',
  },
  'broker.rack': {
    section: 'Cluster',
    type: 'text',
    format: 'rack',
    none: { word: 'none', meaning: 'no rack' },
    default: 'none',
    documentation: 'The rack or availability zone of this broker. Replicas of a partition are spread over racks.',
  },
  processes: {
    section: 'Cluster',
    type: 'integer',
    min: 1,
    max: 64,
    unit: 'processes',
    default: '1',
    documentation:
      'The number of broker processes on this machine. Each uses one core for requests and replication, and is a broker with its own id, ports and directory. The replicas of a partition are still on different machines.',
  },
  'broker.machine': {
    section: 'Cluster',
    type: 'nodeId',
    none: { word: 'none', meaning: 'this broker has its machine to itself, or is the first one there' },
    default: 'none',
    documentation:
      'The node.id of the first broker on the same machine; "processes" sets it for you. A machine has at most one replica of a partition, and one vote in the metadata quorum.',
  },
  'replica.selector.class': {
    section: 'Cluster',
    type: 'choice',
    values: ['LeaderSelector', 'RackAwareReplicaSelector'],
    default: 'LeaderSelector',
    kafkaNote: 'with or without the Java package',
    documentation:
      'The replica from which consumers with a client.rack read: the leader, or an in-sync replica in their own rack, which has new records slightly later.',
  },
  'broker.session.timeout.ms': {
    section: 'Cluster',
    type: 'integer',
    min: 100,
    max: 3_600_000,
    unit: 'ms',
    default: '3000',
    kafkaDefault: '9000',
    documentation:
      'A broker that sends no heartbeat for this long is fenced, and its partitions get other leaders. A broker whose process has ended is fenced at once.',
  },
  'broker.demotion.mode': {
    section: 'Cluster',
    type: 'choice',
    values: ['act', 'report', 'off'],
    default: 'act',
    isDynamic: true,
    documentation:
      'What happens to a broker whose disk, process or network is several times slower than those of the others. Give all brokers the same value. "act": it hands over its leaderships and leaves the in-sync replicas until it has recovered. "report": the cluster status and the metrics name it, and nothing moves. "off": brokers do not probe each other.',
  },
  'replica.lag.time.max.ms': {
    section: 'Cluster',
    type: 'integer',
    min: 100,
    max: 3_600_000,
    unit: 'ms',
    default: '30000',
    documentation: 'A follower that has not caught up with the leader for this long leaves the in-sync replicas.',
  },
  'disk.timeout.ms': {
    section: 'Cluster',
    type: 'integer',
    min: 500,
    max: 3_600_000,
    unit: 'ms',
    default: '5000',
    documentation:
      'If the disk completes no operation for this long, the partitions of this broker get other leaders until the disk responds again.',
  },
  'upgrade.auto.finalize': {
    section: 'Cluster',
    type: 'boolean',
    default: 'true',
    documentation:
      'Whether the metadata level rises as soon as every broker runs a new version. If any broker has false, the level stays until you run "streambus cluster upgrade finalize", and you can roll back until then. A new cluster always starts at the latest level.',
  },
  'auto.leader.rebalance.enable': {
    section: 'Cluster',
    type: 'boolean',
    default: 'true',
    documentation: 'Whether partitions return to their preferred leader once it is back in sync.',
  },
  'leader.imbalance.check.interval.seconds': {
    section: 'Cluster',
    type: 'integer',
    min: 1,
    max: 86_400,
    unit: 's',
    default: '5',
    kafkaDefault: '300',
    documentation: 'How often the controller checks for partitions that are not led by their preferred leader.',
  },
  'leader.rebalance.delay.seconds': {
    section: 'Cluster',
    type: 'integer',
    min: 0,
    max: 3600,
    unit: 's',
    default: '0',
    documentation:
      'How long a broker must have been active before leaderships return to it. For that long, the balancer also gives it no partitions, and consumers in its rack are not sent to it.',
  },
  'leader.imbalance.per.broker.percentage': {
    section: 'Cluster',
    type: 'integer',
    min: 0,
    max: 100,
    unit: 'percent',
    default: '0',
    documentation:
      "The share of a broker's preferred partitions that other brokers may lead before any leadership is moved back.",
  },
} as const;
