import { apis, errorCodes, errorNameOf, type ShareGroupHeartbeatResponse } from '@streambus/kafka';
import { Backoff, delay, fallbackTo, toError } from '@streambus/runtime';
import { alignWait } from './align-wait.ts';
import { ShareError, unsupported } from './share-error.ts';
import type { ShareLink } from './share-link.ts';

/** Assigned partitions by topic id. */
export type Assignment = ReadonlyMap<string, readonly number[]>;

export interface MembershipOptions {
  readonly groupId: string;
  readonly memberId: string;
  readonly topics: readonly string[];
  readonly link: ShareLink;
  onAssignment(assignment: Assignment): void;
  /** Awaited before it joins again, after the group has lost this member. @throws ShareError */
  beforeRejoin?(): Promise<void>;
  /** If set, it is called instead of failing when the group is full or of another type, and joining is retried. */
  onRefused: (() => void) | undefined;
  /** Called after each successful heartbeat. */
  onContact(): void;
  /** Called when an attempt failed and will be retried. */
  onFailure(error: ShareError): void;
}

const retryBounds = { minMs: 100, maxMs: 5000 };
/**
 * The broker computes the first assignment after responding to the first heartbeat. The next regular heartbeat would be
 * 5 s later.
 */
const firstBeatsMs = 5;

const lostCoordinator: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
]);
const lostMembership: ReadonlySet<number> = new Set([errorCodes.UNKNOWN_MEMBER_ID, errorCodes.FENCED_MEMBER_EPOCH]);

/** A member of a share group: joins, sends heartbeats, and leaves. */
export class Membership {
  /** Set while heartbeats fail. */
  contactError: ShareError | undefined;
  readonly #options: MembershipOptions;
  readonly #stop = new AbortController();
  readonly #backoff: Backoff;
  #epoch = 0;
  #hasPartitions = false;
  #quickBeatMs = firstBeatsMs;

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#backoff = new Backoff(retryBounds, options.link.ports.random);
  }

  /** Sends heartbeats until {@link leave}. @throws ShareError that is not retriable */
  async run(): Promise<void> {
    const { link, onFailure } = this.#options;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      let waitMs: number;
      try {
        waitMs = await this.#beat();
        this.#backoff.reset();
        this.contactError = undefined;
        this.#options.onContact();
      } catch (thrown) {
        if (!(thrown instanceof ShareError) || !thrown.retriable) throw toError(thrown);
        this.contactError = thrown;
        if (!signal.aborted) onFailure(thrown);
        waitMs = this.#backoff.next();
      }
      await delay(link.ports.clock, waitMs, signal).catch(() => {});
    }
  }

  /**
   * Leaves the group, if a broker can be reached at once; otherwise the group removes the member after its session
   * timeout.
   */
  async leave(): Promise<void> {
    this.#stop.abort();
    if (this.#epoch === 0) return;
    const { link, groupId, memberId } = this.#options;
    await link
      .callCoordinator(apis.shareGroupHeartbeat, { groupId, memberId, memberEpoch: -1 })
      .catch(fallbackTo(undefined));
  }

  /** @returns how long to wait before the next heartbeat, in milliseconds */
  async #beat(): Promise<number> {
    const { link, groupId, memberId, topics } = this.#options;
    // A failed heartbeat may have changed the assignment, which Apache Kafka repeats only for a full request.
    const isFull = this.#epoch === 0 || this.contactError !== undefined;
    const response = await link.callCoordinator(apis.shareGroupHeartbeat, {
      groupId,
      memberId,
      memberEpoch: this.#epoch,
      subscribedTopicNames: isFull ? topics : null,
      wantsAllPartitions: true,
    });
    if (this.#stop.signal.aborted) return 0;
    const { errorCode } = response;
    if (lostMembership.has(errorCode) || (errorCode === errorCodes.GROUP_ID_NOT_FOUND && this.#epoch > 0)) {
      await this.#options.beforeRejoin?.();
      this.#epoch = 0;
      return 0;
    }
    const isRefused = errorCode === errorCodes.GROUP_ID_NOT_FOUND || errorCode === errorCodes.GROUP_MAX_SIZE_REACHED;
    if (isRefused && this.#options.onRefused !== undefined) {
      this.#options.onRefused();
      return retryBounds.maxMs;
    }
    if (errorCode !== 0) this.#refuse(response);
    this.#epoch = response.memberEpoch;
    return this.#handleResponse(response);
  }

  #handleResponse({ assignment, heartbeatIntervalMs }: ShareGroupHeartbeatResponse): number {
    if (assignment !== null) {
      this.#hasPartitions = assignment.topicPartitions.length > 0;
      this.#options.onAssignment(
        new Map(assignment.topicPartitions.map(({ topicId, partitions }) => [topicId, partitions])),
      );
    }
    if (this.#hasPartitions) return alignWait(this.#options.link.ports.clock, heartbeatIntervalMs);
    this.#quickBeatMs = Math.min(this.#quickBeatMs * 2, heartbeatIntervalMs);
    return this.#quickBeatMs;
  }

  #refuse({ errorCode, errorMessage }: ShareGroupHeartbeatResponse): never {
    const { groupId, topics, link } = this.#options;
    const name = errorNameOf(errorCode);
    const because = errorMessage === null ? name : `${name} (${errorMessage})`;
    if (lostCoordinator.has(errorCode)) link.forgetCoordinator();
    if (errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED)
      throw new ShareError('SHARE_ACCESS_DENIED', `the user may not read the group ${groupId}`);
    if (errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED)
      throw new ShareError('SHARE_ACCESS_DENIED', `the user may not read one of the topics ${topics.join(', ')}`);
    if (errorCode === errorCodes.UNSUPPORTED_VERSION) throw unsupported('the cluster refuses heartbeats');
    if (errorCode === errorCodes.GROUP_ID_NOT_FOUND)
      throw new ShareError('SHARE_GROUP_REFUSED', `${groupId} is a group of another type; choose another group id`);
    if (errorCode === errorCodes.GROUP_MAX_SIZE_REACHED || errorCode === errorCodes.INVALID_REQUEST)
      throw new ShareError('SHARE_GROUP_REFUSED', `the group ${groupId} refuses this consumer: ${because}`);
    throw new ShareError('SHARE_UNREACHABLE', `the coordinator of the group ${groupId} is not ready: ${because}`);
  }
}
