import { deleteGroup } from '@streambus/handlers';
import type { ConfigValues, MetadataState } from '@streambus/metadata';
import { fallbackTo } from '@streambus/runtime';
import type { ServiceContext } from '@streambus/service';
import { every } from '@streambus/service/tasks';

const retryMs = 1000;
/** Long enough for the sessions of workers to expire, and for the coordinator to move. */
const maxWaitMs = 10 * 60_000;

interface Deletion {
  readonly untilMs: number;
  /** The settings of the group when the queue was deleted. */
  readonly settings: ConfigValues | undefined;
}

/**
 * Deletes the groups of deleted queues. Every broker notes a deletion, and the one that coordinates the group acts.
 * Nothing stored says that a deleted topic was a queue, so a group stays if no running broker has seen the deletion.
 */
export class DeletedQueues {
  readonly #context: ServiceContext;
  readonly #deletions = new Map<string, Deletion>();

  constructor(context: ServiceContext) {
    this.#context = context;
    context.onStop(every(context, retryMs, 'delete the groups of deleted queues', () => this.#deleteGroups()));
  }

  add(name: string): void {
    const { clock, store } = this.#context;
    const settings = store.state.resourceConfigs.group.get(name);
    this.#deletions.set(name, { untilMs: clock.monotonicMs() + maxWaitMs, settings });
  }

  async #deleteGroups(): Promise<void> {
    const { clock, store, stopping } = this.#context;
    for (const [name, deletion] of this.#deletions) {
      if (clock.monotonicMs() > deletion.untilMs || this.#isReused(store.state, name)) this.#deletions.delete(name);
      else if (this.#isUnusedHere(name)) {
        const state = await store.read({ barrier: true, signal: stopping }).catch(fallbackTo(undefined));
        if (state === undefined) return;
        if (this.#isReused(state, name) || !this.#isUnusedHere(name)) continue;
        const error = await deleteGroup(this.#context, name, stopping);
        if (error === 'NONE' || error === 'GROUP_ID_NOT_FOUND') this.#deletions.delete(name);
      }
    }
  }

  /** Whether a new topic or new settings have taken the name. */
  #isReused({ topics, resourceConfigs }: MetadataState, name: string): boolean {
    return topics.has(name) || resourceConfigs.group.get(name) !== this.#deletions.get(name)?.settings;
  }

  /** Whether this broker coordinates the name, and no group has it but an empty share group without progress in other topics. */
  #isUnusedHere(name: string): boolean {
    const { coordinator } = this.#context;
    const { error, members } = coordinator.shareGroups.describe(name);
    if (error === 'NONE')
      return (
        members.length === 0 && coordinator.shareGroups.topicsOf(name).topics.every((topic) => topic.topicName === name)
      );
    return (
      error === 'GROUP_ID_NOT_FOUND' &&
      !coordinator.listGroups({ states: [], types: [] }).groups.some(({ groupId }) => groupId === name)
    );
  }
}
