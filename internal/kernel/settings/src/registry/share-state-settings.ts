/** The settings of the coordinator that stores the deliveries of share groups. */
export const shareStateSettings = {
  'share.coordinator.state.topic.num.partitions': {
    section: 'Share groups',
    type: 'integer',
    min: 1,
    max: 10_000,
    unit: 'partitions',
    // The same default as for transactions: groups in one partition share their writes.
    default: '5',
    kafkaDefault: '50',
    documentation:
      'The number of partitions of the topic __share_group_state, which is created for the first share group. Acknowledgements that belong to one partition share their writes to the disk.',
  },
  'share.coordinator.state.topic.replication.factor': {
    section: 'Share groups',
    type: 'integer',
    min: 1,
    max: 9,
    unit: 'replicas',
    none: { word: 'auto', meaning: 'one replica on each broker of the cluster, at most 3' },
    default: 'auto',
    kafkaDefault: '3',
    documentation:
      'The replication factor of the topic __share_group_state, which is created for the first share group.',
  },
  'share.coordinator.state.topic.min.isr': {
    section: 'Share groups',
    type: 'integer',
    min: 1,
    max: 9,
    unit: 'replicas',
    none: { word: 'auto', meaning: '2 if the topic has three replicas or more, else the default of the cluster' },
    default: 'auto',
    kafkaDefault: '2',
    documentation:
      'The min.insync.replicas of the topic __share_group_state, which is created for the first share group.',
  },
  'share.coordinator.snapshot.update.records.per.snapshot': {
    section: 'Share groups',
    type: 'integer',
    min: 0,
    max: 500,
    unit: 'records',
    default: '500',
    documentation: 'The maximum number of update records that follow a snapshot in the topic __share_group_state.',
  },
} as const;
