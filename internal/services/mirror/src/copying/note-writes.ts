import type { ConfigChange, MetadataStore } from '@streambus/metadata';

type Store = Pick<MetadataStore, 'configureTopic'>;

interface Write extends PromiseWithResolvers<void> {
  readonly changes: readonly ConfigChange[];
}

/** Limits the size of a metadata entry, and the time to apply it. Further writes wait for the next command. */
const maxWritesPerCommand = 50;

/** The unfinished writes by topic. A copy fetches nothing while it writes, so its partitions limit their number. */
const queues = new WeakMap<Store, Map<string, Write[]>>();

/**
 * Changes the settings of a topic, in one command with the changes that other partitions make meanwhile. Every command
 * makes all brokers configure all partitions of the topic, so one for each partition would take quadratic time.
 *
 * @throws MetadataError
 */
export function writeNotes(store: Store, topic: string, changes: readonly ConfigChange[]): Promise<void> {
  const byTopic = queues.get(store) ?? new Map<string, Write[]>();
  const queue = byTopic.get(topic) ?? [];
  queues.set(store, byTopic.set(topic, queue));
  const drain = async (): Promise<void> => {
    try {
      while (queue.length > 0) {
        const batch = queue.slice(0, maxWritesPerCommand);
        await store.configureTopic({ name: topic, changes: batch.flatMap((write) => write.changes) });
        for (const { resolve } of queue.splice(0, batch.length)) resolve();
      }
    } catch (thrown) {
      // The waiting writes fail too: after a timeout, their partitions may have other leaders.
      for (const { reject } of queue) reject(thrown);
    } finally {
      byTopic.delete(topic);
    }
  };
  const write = { changes, ...Promise.withResolvers<void>() };
  queue.push(write);
  if (queue.length === 1) void drain();
  return write.promise;
}
