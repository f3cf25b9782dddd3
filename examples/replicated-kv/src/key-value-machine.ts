import type { AppliedEntry, StateMachine } from '@streambus/raft-node';

/** A write. With `ifVersion`, it applies only if the key has that version; 0 stands for a missing key. */
export type Put = { readonly key: string; readonly value: string; readonly ifVersion?: number };
/** The result of a write, and the key's current version: the index of the entry that wrote it. */
export type PutResult = { readonly written: boolean; readonly version: number };
export type Versioned = { readonly value: string; readonly version: number };

export const toBytes = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
export const fromBytes = <Value>(bytes: Uint8Array): Value => JSON.parse(new TextDecoder().decode(bytes)) as Value;

/** The replicated state machine. It depends only on its state and the entry, so all replicas get the same result. */
export class KeyValueMachine implements StateMachine {
  #keys = new Map<string, Versioned>();

  get(key: string): Versioned | undefined {
    return this.#keys.get(key);
  }

  apply({ data, index }: AppliedEntry): Uint8Array {
    const { key, value, ifVersion } = fromBytes<Put>(data);
    const version = this.#keys.get(key)?.version ?? 0;
    if (ifVersion !== undefined && ifVersion !== version) return toBytes({ written: false, version });
    this.#keys.set(key, { value, version: index });
    return toBytes({ written: true, version: index });
  }

  snapshot(): Uint8Array {
    return toBytes([...this.#keys].sort(([one], [other]) => (one < other ? -1 : 1)));
  }

  restore(snapshot: Uint8Array): void {
    this.#keys = new Map(fromBytes<[string, Versioned][]>(snapshot));
  }
}
