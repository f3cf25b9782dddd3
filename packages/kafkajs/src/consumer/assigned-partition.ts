import { type PartitionFetch, partitionName } from '@streambus/client/parts';

/** A partition that is assigned to this member for one generation of its group. */
export class AssignedPartition {
  readonly topic: string;
  readonly partition: number;
  readonly fromBeginning: boolean;
  /** The fetch that supplies its messages. Each {@link seek} replaces it. */
  fetch: PartitionFetch | undefined;
  /** The offset of the next message to process; undefined until it is known. */
  position: number | undefined;
  /** The topic that `position` refers to, which a new topic of the same name may have replaced. */
  topicId: string | undefined;
  /** The group's committed offset; undefined if there is none. */
  committed: number | undefined;
  /** The position at which the application last committed an offset of its own choice. */
  manuallyCommittedAt: number | undefined;
  /** Whether a handler is processing its messages. */
  isBusy = false;
  /** When the running handler started, or last called `heartbeat`, on the monotonic clock. */
  activeAtMs: number | undefined;
  /** Whether the batch in progress was fetched before the application called `seek`. */
  isStale = false;
  /** Counts seeks, so that a slow offset lookup can detect that a later seek has superseded it. */
  seekCount = 0;
  /** The number of consecutive handler failures. */
  failures = 0;

  constructor(topic: string, partition: number, fromBeginning: boolean) {
    this.fromBeginning = fromBeginning;
    this.topic = topic;
    this.partition = partition;
  }

  get name(): string {
    return partitionName(this);
  }

  get isUncommitted(): boolean {
    return this.position !== undefined && this.position !== this.committed;
  }
}
