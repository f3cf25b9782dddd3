import { backoffMs, delay, fallbackTo, toError } from '@streambus/runtime';
import { Outage } from '../../cluster/outage.ts';
import { retryBounds } from '../../cluster/retry-deadline.ts';
import { ClientError, isTopicMissing } from '../../support/errors/client-error.ts';
import { FirstStart } from './first-start.ts';
import { GroupBeginning } from './group-beginning.ts';
import type { GroupContext } from './group-context.ts';
import { type GroupStart, isMembershipError } from './group-offsets.ts';
import type { HeldPartition } from './held-partition.ts';
import type { MemberIdentity } from './membership.ts';

/** Looks up where a consumer starts in the partitions that it was assigned. */
export class PartitionPositions {
  readonly #group: GroupContext;
  readonly #onFound: (held: HeldPartition, start: GroupStart) => void;
  readonly #beginnings = new Map<string, GroupBeginning>();
  readonly #firstStart: FirstStart | undefined;

  /** Create it when the subscription has its initial topics. */
  constructor(group: GroupContext, onFound: (held: HeldPartition, start: GroupStart) => void) {
    this.#onFound = onFound;
    const { link, subscription, options } = group;
    this.#group = group;
    const { names, hasPatterns } = subscription;
    this.#firstStart = hasPatterns && options.from === 'end' ? new FirstStart(link, names, options) : undefined;
    for (const topic of names)
      if (this.#firstStart === undefined || subscription.isRequired(topic))
        this.#beginnings.set(topic, new GroupBeginning(link, topic, options));
  }

  /** Retries until each partition has a position or is revoked. @throws ClientError that is not retriable */
  async find(partitions: readonly HeldPartition[]): Promise<void> {
    const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
    await Promise.all(Array.from(byTopic, ([topic, own]) => this.#findInTopic(topic, own)));
  }

  /**
   * With `from: 'end'`, resolves when the group's start in each topic is fixed, so that no later record is skipped.
   *
   * @param isWanted - false for a topic that need not be waited for any longer
   * @throws ClientError that is not retriable
   */
  async fixStart(isWanted: (topic: string) => boolean): Promise<void> {
    const { subscription, options } = this.#group;
    if (options.from !== 'end') return;
    const fix = (topic: string): Promise<void> =>
      this.#retry(
        topic,
        () => isWanted(topic),
        (identity) => this.#beginningOf(topic).fixStart(identity),
      );
    await Promise.all(subscription.names.map(fix));
  }

  async #findInTopic(topic: string, partitions: readonly HeldPartition[]): Promise<void> {
    // A seek or a rewind replaces the progress, which makes this lookup outdated.
    const wanted = new Map(partitions.map((held) => [held, held.progress]));
    const unlocated = (): HeldPartition[] =>
      partitions.filter((held) => !held.isMoving && held.source === undefined && held.progress === wanted.get(held));
    const attempt = async (identity: MemberIdentity): Promise<boolean> => {
      const indexes = unlocated().map(({ partition }) => partition);
      const starts = indexes.length === 0 ? undefined : await this.#beginningOf(topic).find(identity, indexes);
      for (const held of unlocated()) {
        const start = starts?.get(held.partition);
        if (start !== undefined) this.#onFound(held, start);
      }
      return starts !== undefined;
    };
    await this.#retry(topic, () => unlocated().length > 0, attempt);
  }

  /** Repeats an attempt until it returns true, or is no longer wanted. @throws its error, unless that is transient */
  async #retry(
    topic: string,
    isWanted: () => boolean,
    attempt: (identity: MemberIdentity) => Promise<boolean>,
  ): Promise<void> {
    const { link, options, outages } = this.#group;
    const outage = new Outage(link.ports, `find the position of the group ${options.group} in ${topic}`, outages);
    try {
      for (let failures = 1; isWanted(); failures++) {
        const identity = this.#group.membership?.identity;
        if (identity === undefined) return;
        try {
          if (this.#firstStart !== undefined) await this.#firstStart.ensure(identity);
          if (await attempt(identity)) return outage.note(undefined);
        } catch (thrown) {
          if (!isWanted()) return;
          if (!this.#isTransient(topic, thrown, identity)) throw thrown;
          outage.note(toError(thrown));
          link.forgetCoordinator('group', options.group);
          if (isTopicMissing(thrown)) await link.refresh().catch(fallbackTo(undefined));
          await delay(link.ports.clock, backoffMs(failures, retryBounds, link.ports.random));
        }
      }
    } finally {
      outage.end();
    }
  }

  #beginningOf(topic: string): GroupBeginning {
    const { link, options } = this.#group;
    // All records of a topic that a pattern has matched later are new, so `from` does not apply.
    return this.#beginnings.get(topic) ?? new GroupBeginning(link, topic, { ...options, from: 'beginning' });
  }

  #isTransient(topic: string, thrown: unknown, sent: MemberIdentity): boolean {
    const { link, subscription } = this.#group;
    if (!(thrown instanceof ClientError) || link.isClosed) return false;
    if (isTopicMissing(thrown) && !subscription.isRequired(topic)) return true;
    return thrown.retriable || isMembershipError(thrown, sent, this.#group.membership?.identity);
  }
}
