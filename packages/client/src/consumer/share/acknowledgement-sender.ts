import { apis, errorCodes, type ShareFetchResponse } from '@streambus/kafka';
import { Backoff, type Clock, type Random, reportIfProgrammingError, type Timer } from '@streambus/runtime';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import { byTopicId } from '../../records/by-topic.ts';
import {
  type AcknowledgementGroup,
  AcknowledgementQueue,
  type PendingAcknowledgement,
} from './acknowledgement-queue.ts';
import { acknowledgeTypes, toBatches } from './acknowledgements.ts';
import type { SharedPartition } from './delivery.ts';
import type { HeldRecords } from './held-records.ts';
import { SessionEpoch } from './session-epoch.ts';
import { isMovedLeader, partitionError, sessionError } from './session-errors.ts';
import { ShareError } from './share-error.ts';

export interface AcknowledgementSenderOptions {
  readonly groupId: string;
  readonly memberId: string;
  readonly connection: BrokerConnection;
  readonly clock: Clock;
  readonly random: Random;
  readonly epoch: SessionEpoch;
  readonly held: HeldRecords;
  /** Called when the broker no longer leads the partition, which releases its record locks. */
  onMoved(partition: SharedPartition, error: ShareError): void;
  /** Called when the session cannot continue. */
  onFailure(thrown: unknown): void;
}

const retryBounds = { minMs: 50, maxMs: 2000 };

/** How long the results of jobs wait for the open fetch to return, so that the next one can carry them. */
const lingerMs = 5;

export type Groups = ReadonlyMap<SharedPartition, AcknowledgementGroup>;

/** The results of acknowledgements, in the form of a ShareAcknowledge response. */
type Results = readonly {
  readonly topicId: string;
  readonly partitions: readonly {
    readonly partitionIndex: number;
    readonly errorCode: number;
    readonly errorMessage: string | null;
  }[];
}[];

/** Sends the acknowledgements of a share session, one request at a time. */
export class AcknowledgementSender {
  readonly #options: AcknowledgementSenderOptions;
  readonly #queue = new AcknowledgementQueue();
  readonly #backoff: Backoff;
  #sending: Promise<void> | undefined;
  /** Set during the backoff after a failed request. */
  #retryTimer: Timer | undefined;
  #lingerTimer: Timer | undefined;

  constructor(options: AcknowledgementSenderOptions) {
    this.#options = options;
    this.#backoff = new Backoff(retryBounds, options.random);
  }

  /** Whether there is nothing to send. */
  get isIdle(): boolean {
    return this.#queue.isEmpty;
  }

  add(partition: SharedPartition, acknowledgement: PendingAcknowledgement): void {
    this.#queue.add(partition, acknowledgement);
  }

  /** Sends the queued acknowledgements now, or after the request that is in flight. */
  send(): void {
    if (!this.#queue.isEmpty) this.sendEvenIfEmpty();
  }

  /** Like {@link send}, but the results of jobs wait a moment for {@link takeForFetch}. */
  sendSoon(): void {
    if (!this.#queue.hasOnlyResults) this.send();
    else
      this.#lingerTimer ??= this.#options.clock.setTimer(lingerMs, () => {
        this.#lingerTimer = undefined;
        this.send();
      });
  }

  /**
   * Removes the results that a fetch can carry. A broker handles a connection's requests in turn, so in a request of
   * their own they would hold up the next fetch for a disk write. Call {@link confirm} or {@link abandon} with them.
   */
  takeForFetch(fetched: ReadonlySet<SharedPartition>): Groups | undefined {
    if (this.#sending !== undefined || !this.#queue.hasOnlyResults) return undefined;
    // Naming another partition would add it to the broker's session.
    if (this.#queue.partitions.some((partition) => !fetched.has(partition))) return undefined;
    this.#stopLingering();
    return this.#queue.take();
  }

  /** Handles the response of a fetch that has carried acknowledgements. */
  confirm(groups: Groups, { responses }: ShareFetchResponse): void {
    const results = responses.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partitionIndex, acknowledgeErrorCode, acknowledgeErrorMessage }) => ({
        partitionIndex,
        errorCode: acknowledgeErrorCode,
        errorMessage: acknowledgeErrorMessage,
      })),
    }));
    this.#handleResults(results, groups);
  }

  /** Fails acknowledgements whose request has failed. */
  abandon(groups: Groups, cause: unknown): void {
    const message = `${this.#options.connection.address} has not confirmed the acknowledgement`;
    const error = new ShareError('SHARE_UNCONFIRMED', message, { cause });
    for (const group of groups.values()) settleAll(group, error);
  }

  /** Like {@link send}. A StreamBus broker ends the wait of a fetch when this request arrives behind it. */
  sendEvenIfEmpty(): void {
    if (this.#sending !== undefined || this.#retryTimer !== undefined) return;
    this.#stopLingering();
    this.#sending = this.#request(this.#options.epoch.next(), this.#queue.take()).finally(() => {
      this.#sending = undefined;
      this.send();
    });
  }

  /** Sends everything, then ends the session, so that the broker gives all other records to other consumers. */
  async finish(): Promise<void> {
    this.#retryTimer?.cancel();
    this.#retryTimer = undefined;
    for (this.send(); this.#sending !== undefined; this.send()) await this.#sending;
    await this.#request(SessionEpoch.final, new Map());
  }

  /** Fails the sender permanently. */
  fail(error: ShareError): void {
    this.#retryTimer?.cancel();
    this.#stopLingering();
    for (const { onAcknowledged } of this.#queue.clear()) onAcknowledged?.(error);
  }

  #stopLingering(): void {
    this.#lingerTimer?.cancel();
    this.#lingerTimer = undefined;
  }

  async #request(shareSessionEpoch: number, groups: Groups): Promise<void> {
    const { groupId, memberId, connection, onFailure } = this.#options;
    try {
      const response = await connection.call(apis.shareAcknowledge, {
        groupId,
        memberId,
        shareSessionEpoch,
        isRenewAck: [...groups.values()].some((group) => group.some(({ type }) => type === acknowledgeTypes.renew)),
        topics: byTopicId(groups.keys(), (from) => ({
          partitionIndex: from.partition,
          acknowledgementBatches: toBatches(groups.get(from) ?? []),
        })),
      });
      if (response.errorCode !== 0) throw sessionError(groupId, connection.address, response);
      this.#handleResults(response.responses, groups);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.abandon(groups, thrown);
      onFailure(thrown);
    }
  }

  #handleResults(results: Results, groups: Groups): void {
    const left = new Map(groups);
    for (const { topicId, partitions } of results) {
      for (const { partitionIndex, errorCode, errorMessage } of partitions) {
        const [from, group] = find(left, topicId, partitionIndex);
        if (from === undefined || group === undefined) continue;
        left.delete(from);
        if (errorCode === 0) settleAll(group, undefined);
        else this.#refuse(from, group, errorCode, errorMessage);
      }
    }
    // The response has a result for each partition. A partition that it omits was not acknowledged.
    for (const [from, group] of left) this.#repeat(from, group);
  }

  #refuse(from: SharedPartition, group: AcknowledgementGroup, errorCode: number, errorMessage: string | null): void {
    const isInvalid = errorCode === errorCodes.INVALID_REQUEST;
    const error =
      errorCode === errorCodes.INVALID_RECORD_STATE
        ? new ShareError('SHARE_LOCK_LOST', 'the record is no longer locked for this consumer')
        : partitionError(from, errorCode, errorMessage);
    if (isInvalid || error.code === 'SHARE_LOCK_LOST') {
      if (group.length > 1) this.#queue.addHalves(from, group);
      else settleAll(group, error);
    } else if (isMovedLeader(errorCode)) {
      settleAll(group, error);
      this.#options.onMoved(from, error);
    } else {
      this.#repeat(from, group, error);
    }
  }

  /** Sends acknowledgements once more, as long as their records are locked. */
  #repeat(from: SharedPartition, group: AcknowledgementGroup, cause?: ShareError): void {
    const { held, clock } = this.#options;
    const isLocked = ({ delivery }: PendingAcknowledgement): boolean =>
      delivery !== undefined && held.isLocked(delivery);
    const lost = group.filter((each) => !isLocked(each));
    settleAll(lost, new ShareError('SHARE_LOCK_LOST', 'the record was locked for too long', { cause }));
    const again = group.filter(isLocked);
    if (again.length === 0) return;
    this.#queue.addAgain(from, again);
    this.#retryTimer ??= clock.setTimer(this.#backoff.next(), () => {
      this.#retryTimer = undefined;
      this.send();
    });
  }
}

function settleAll(group: AcknowledgementGroup, error: ShareError | undefined): void {
  for (const { onAcknowledged } of group) onAcknowledged?.(error);
}

function find(
  groups: Groups,
  topicId: string,
  partition: number,
): readonly [SharedPartition, AcknowledgementGroup] | readonly [undefined, undefined] {
  for (const entry of groups) if (entry[0].partition === partition && entry[0].topicId === topicId) return entry;
  return [undefined, undefined];
}
