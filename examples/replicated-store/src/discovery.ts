import { defineTable, type RaftNode, type Store, type Transaction } from '@streambus/raft-node';

/** Pass it in the option `tables` of every node. */
export const instances = defineTable<{ untilMs: number }>({ name: 'instances', expiresAt: (row) => row.untilMs });

const prefixOf = (service: string): string => `${encodeURIComponent(service)}/`;

/** Registers an instance for 15 seconds. Repeat it every 5 seconds, also after an error. */
export function register(tx: Transaction, service: string, address: string, nowMs: number): void {
  tx.set(instances, prefixOf(service) + address, { untilMs: nowMs + 15_000 });
}

/** Yields a service's addresses, and again when they change. It throws if this node is cut off from the leader. */
export async function* discover(store: Store<RaftNode>, service: string, signal?: AbortSignal) {
  const prefix = prefixOf(service);
  const addresses = new Set<string>();
  let last: string[] | undefined;
  for await (const rows of store.watch(instances, { prefix, requireLeader: true, signal })) {
    for (const { key, value } of rows) {
      if (value === undefined) addresses.delete(key.slice(prefix.length));
      else addresses.add(key.slice(prefix.length));
    }
    if (last?.length === addresses.size && last.every((address) => addresses.has(address))) continue;
    last = [...addresses];
    yield last.toSorted();
  }
}
