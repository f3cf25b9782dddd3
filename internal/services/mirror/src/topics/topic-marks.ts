/** The topic settings with which a mirror marks its topics. */
export const topicMarks = {
  name: 'mirror.name',
  state: 'streambus.mirror.state',
  topicId: 'streambus.mirror.topic.id',
  /** Stays when the mirror ends, so that the other cluster can follow this one from there. */
  copied: 'streambus.mirror.copied',
  gaps: 'streambus.mirror.gaps',
  transactions: 'streambus.mirror.transactions',
} as const;

/** Stands for the id of the source topic in {@link topicMarks.copied} if its brokers have none (before Kafka 2.8). */
export const unknownTopicId = 'unknown';
