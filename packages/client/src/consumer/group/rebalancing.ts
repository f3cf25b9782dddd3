import { callSafely, upgradeNotice } from '@streambus/runtime';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { callHandler } from '../../support/closing/current-work.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { awaitEach, messageOf } from '../../support/options/callbacks.ts';
import { warnAndLog } from '../../support/options/warn.ts';
import { CallbackTimeouts } from '../read/callback-timeouts.ts';
import type { GroupContext } from './group-context.ts';
import { defaultRebalanceTimeoutMs } from './group-options.ts';
import type { HeldPartition } from './held-partition.ts';

/** The steps by which a consumer takes over and hands over partitions, with the application's hooks between them. */
export class Rebalancing {
  readonly #group: GroupContext;
  readonly #commit: (partitions: readonly HeldPartition[]) => Promise<void>;
  readonly #timeoutMs: number;
  readonly #timeouts: CallbackTimeouts;
  /** Hooks run one at a time, in the order of their events. */
  #lastHook: Promise<void> = Promise.resolve();
  #isExpired = false;

  /** @param commit - resolves when the processed offsets of these partitions are committed, or the partitions are lost */
  constructor(group: GroupContext, commit: (partitions: readonly HeldPartition[]) => Promise<void>) {
    this.#commit = commit;
    this.#group = group;
    this.#timeoutMs = group.options.rebalanceTimeoutMs ?? defaultRebalanceTimeoutMs;
    this.#timeouts = new CallbackTimeouts(group.link.ports.clock);
  }

  /** Calls `onAssigned`, then lets the partitions deliver records. */
  async open(added: readonly HeldPartition[]): Promise<void> {
    const { options, partitions } = this.#group;
    const { onAssigned } = options;
    if (onAssigned !== undefined && added.length > 0)
      await this.#callHook('onAssigned', () => onAssigned(plain(added)));
    for (const held of added) {
      held.isStarting = false;
      partitions.applyLimits(held);
    }
  }

  /** Stops reading, waits for the handlers, calls `onRevoked` and commits. Each partition does so only once. */
  async release(moving: readonly HeldPartition[]): Promise<void> {
    const fresh = moving.filter(({ released }) => released === undefined);
    const { promise, resolve } = Promise.withResolvers<void>();
    for (const held of fresh) held.released = promise;
    if (fresh.length > 0) await this.#release(fresh).finally(resolve);
    await Promise.all(moving.map(({ released }) => released));
  }

  /** Gives up partitions at once, without a commit. */
  lose(lost: readonly HeldPartition[]): void {
    for (const held of lost) this.#group.partitions.lose(held);
    void this.release(lost);
    this.#group.notifyChange();
  }

  /** Resolves when no hook is running. */
  hooksDone(): Promise<void> {
    return this.#lastHook;
  }

  /** Stops waiting for hooks. @returns whether one was running */
  expire(): boolean {
    this.#isExpired = true;
    return this.#timeouts.expire();
  }

  async #release(moving: readonly HeldPartition[]): Promise<void> {
    const { options, partitions } = this.#group;
    for (const held of moving) {
      held.isMoving = true;
      partitions.stopReading(held);
    }
    this.#group.notifyChange();
    await Promise.all(moving.map((held) => held.idle()));
    const { onRevoked } = options;
    if (onRevoked !== undefined) {
      for (const [isLost, own] of Map.groupBy(moving, (held) => held.isLost))
        await this.#callHook('onRevoked', () => onRevoked(plain(own), { isLost }));
    }
    await this.#commit(moving);
    for (const held of moving) partitions.lose(held);
  }

  /** Like {@link release}, but handlers that take longer than the group waits lose their partitions. */
  async revoke(moving: readonly HeldPartition[]): Promise<void> {
    const timer = this.#group.link.ports.clock.setTimer(this.#timeoutMs, () =>
      this.lose(moving.filter(({ isBusy }) => isBusy)),
    );
    await this.release(moving).finally(() => timer.cancel());
  }

  #callHook(name: string, hook: () => unknown): Promise<void> {
    const call = (): Promise<unknown> => callHandler(this.#group.link, () => awaitEach(hook()));
    this.#lastHook = this.#lastHook
      .then(async () => {
        if (this.#isExpired) void callSafely(name, call);
        else await this.#timeouts.limit('the hook', this.#timeoutMs, call());
      })
      .catch((thrown: unknown) => {
        const error = new ClientError('CLIENT_ABORTED', `${name} failed: ${messageOf(thrown)}`, { cause: thrown });
        const { group, continueIfOnAssignedFails: mayContinue } = this.#group.options;
        // Without the seeks of `onAssigned`, the consumer would read from the wrong place.
        if (name === 'onAssigned' && !this.#isExpired && !mayContinue) {
          if (mayContinue === undefined)
            upgradeNotice(
              `a consumer of the group ${group} ends because its onAssigned failed; set continueIfOnAssignedFails to true to keep it running, or to false to end it without this warning`,
              'SB_ON_ASSIGNED_FAILED',
            );
          return this.#group.fail(error);
        }
        warnAndLog(this.#group.link.ports.logger, { group }, error);
        this.#group.onError(thrown);
      });
    return this.#lastHook;
  }
}

function plain(partitions: readonly HeldPartition[]): readonly TopicPartition[] {
  return partitions.map(({ topic, partition }) => ({ topic, partition }));
}
