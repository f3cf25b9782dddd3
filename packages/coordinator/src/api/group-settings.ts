/** Settings of every group whose partitions the coordinator assigns. */
export interface GroupTimes {
  /** The shortest time between two assignments (`*.assignment.interval.ms`). */
  readonly assignmentIntervalMs: number;
  /** The interval at which members send heartbeats (`*.heartbeat.interval.ms`). */
  readonly heartbeatIntervalMs: number;
  /** The time without a heartbeat after which a member is removed (`*.session.timeout.ms`). */
  readonly sessionTimeoutMs: number;
  /** The largest number of members (`*.max.size`). */
  readonly maxMembers: number;
}

/** Settings of a consumer group. */
export interface ConsumerGroupSettings extends GroupTimes {
  /** The assignors that members can request; the first one is the default. */
  readonly assignors: readonly ('uniform' | 'range')[];
  /**
   * Whether the group can change from the classic protocol while it has members (`upgrade`), and back (`downgrade`).
   */
  readonly migrationPolicy: 'bidirectional' | 'upgrade' | 'downgrade' | 'disabled';
}

/** Settings of a share group. */
export interface ShareGroupSettings extends GroupTimes {
  /** `earliest`, `latest` or `by_duration:` with an ISO 8601 duration. */
  readonly autoOffsetReset: string;
  /** Whether {@link deadLetterTopic} gets the records themselves, or only their positions. */
  readonly deadLetterCopies: boolean;
  /** The topic for records that no member could process; empty for none. */
  readonly deadLetterTopic: string;
  readonly deliveryCountLimit: number;
  readonly isolationLevel: 'read_committed' | 'read_uncommitted';
  readonly partitionMaxRecordLocks: number;
  readonly recordLockDurationMs: number;
  /** The longest time for which released records can wait. Default: no limit. */
  readonly releaseDelayMaxMs?: number;
  readonly renewAcknowledgeEnable: boolean;
}

/** Settings of a streams group. */
export interface StreamsGroupSettings extends GroupTimes {
  readonly initialRebalanceDelayMs: number;
  readonly numStandbyReplicas: number;
  readonly rackAwareAssignmentTags: readonly string[];
  /** How often members report the offsets of their tasks. Default: 60,000. */
  readonly taskOffsetIntervalMs?: number;
  /** The lag, in offsets, up to which members consider a task caught up. Default: 10,000. */
  readonly acceptableRecoveryLag?: number;
}

/** The settings in force for one group, by its type. */
export interface GroupSettings {
  readonly consumer: ConsumerGroupSettings;
  readonly share: ShareGroupSettings;
  readonly streams: StreamsGroupSettings;
}

const times: GroupTimes = {
  assignmentIntervalMs: 1000,
  heartbeatIntervalMs: 5000,
  sessionTimeoutMs: 45_000,
  maxMembers: 1000,
};

/** Defaults of the optional settings of streams groups. */
export const optionalStreamsDefaults = { taskOffsetIntervalMs: 60_000, acceptableRecoveryLag: 10_000 } as const;

/** The defaults of Apache Kafka, except for the number of members. */
export const defaultGroupSettings: GroupSettings = {
  consumer: { ...times, assignors: ['uniform', 'range'], migrationPolicy: 'bidirectional' },
  share: {
    ...times,
    maxMembers: 200,
    autoOffsetReset: 'latest',
    deadLetterCopies: false,
    deadLetterTopic: '',
    deliveryCountLimit: 5,
    isolationLevel: 'read_uncommitted',
    partitionMaxRecordLocks: 2000,
    recordLockDurationMs: 30_000,
    releaseDelayMaxMs: 366 * 24 * 60 * 60 * 1000,
    renewAcknowledgeEnable: true,
  },
  streams: {
    ...times,
    initialRebalanceDelayMs: 3000,
    numStandbyReplicas: 0,
    rackAwareAssignmentTags: [],
    ...optionalStreamsDefaults,
  },
};
