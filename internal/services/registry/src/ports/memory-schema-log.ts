import { type Clock, type Deferred, untilAborted } from '@streambus/runtime';
import type { SchemaChunk, SchemaLog, SchemaRecord, StoredSchemaRecord } from './schema-log.ts';
import { SchemaLogError } from './schema-log-error.ts';

/**
 * A {@link SchemaLog} in memory. Several registries can share one: `follower()` returns the view of a follower broker.
 */
export interface MemorySchemaLog extends SchemaLog {
  readonly records: readonly StoredSchemaRecord[];
  /** Whether `append` works. */
  isLeader: boolean;
  /** The same records, seen by another broker. */
  follower(): MemorySchemaLog;
  /** Deletes all records, as if the topic were deleted. */
  clear(): void;
}

interface Shared {
  readonly clock: Clock;
  records: StoredSchemaRecord[];
  changed: Deferred<void>;
}

/** Creates a log in memory. @param records - its initial records */
export function createMemorySchemaLog(clock: Clock, records: readonly SchemaRecord[] = []): MemorySchemaLog {
  const shared: Shared = { clock, records: [], changed: Promise.withResolvers() };
  append(shared, records, 0);
  return createView(shared, true);
}

function createView(shared: Shared, isLeader: boolean): MemorySchemaLog {
  const notify = (): void => {
    const { changed } = shared;
    shared.changed = Promise.withResolvers();
    changed.resolve();
  };
  return {
    isLeader,
    get records() {
      return shared.records;
    },
    follower: () => createView(shared, false),
    clear() {
      shared.records = [];
      notify();
    },
    read: (signal) => read(shared, signal),
    endOffset: () => Promise.resolve(shared.records.length),
    async append(records, nextOffset) {
      if (!this.isLeader) throw new SchemaLogError('NOT_LEADER', 'another broker leads _schemas');
      append(shared, records, nextOffset);
      notify();
    },
  };
}

function append(shared: Shared, records: readonly SchemaRecord[], nextOffset: number): void {
  const end = shared.records.length;
  if (nextOffset !== end) throw new SchemaLogError('CONFLICT', `_schemas ends at offset ${end}, not at ${nextOffset}`);
  const timestampMs = shared.clock.wallTimeMs();
  for (const { key, value } of records) shared.records.push({ key, value, timestampMs, offset: shared.records.length });
}

async function* read(shared: Shared, signal: AbortSignal): AsyncGenerator<SchemaChunk> {
  const { records } = shared;
  let nextOffset = 0;
  while (shared.records === records) {
    const { changed } = shared;
    if (nextOffset < records.length) {
      const chunk = records.slice(nextOffset, nextOffset + 1000);
      nextOffset += chunk.length;
      yield { records: chunk, nextOffset };
    } else {
      await untilAborted(changed.promise, signal);
    }
  }
}
