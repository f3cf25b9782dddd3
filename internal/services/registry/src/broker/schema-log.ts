import {
  batchIsControl,
  batchLastOffset,
  type Compression,
  decodeRecords,
  encodeRecordBatch,
  readBatches,
  schemasTopicName,
} from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import type { Partition, RefusedBatch } from '@streambus/replication';
import {
  type Clock,
  createTurns,
  delay,
  reportIfProgrammingError,
  rethrowProgrammingError,
  toError,
  untilAborted,
  withDeadline,
} from '@streambus/runtime';
import type { SchemaChunk, SchemaLog, SchemaRecord, StoredSchemaRecord } from '../ports/schema-log.ts';
import { SchemaLogError } from '../ports/schema-log-error.ts';
import { mayLackIds } from './may-lack-ids.ts';
import { leaderOf, type ReadPart, type RegistryContext, readFromLeader } from './schema-topic.ts';

/** How long one request waits for new records. */
const followMs = 30_000;
const retryMs = 100;
/** How long a client waits for the leader before it is served from this broker's local state. */
const leaderTimeoutMs = 2_000;
const appendMs = 10_000;

/** The topic `_schemas` as the registry uses it. */
export function createSchemaLog(context: RegistryContext, compression: Compression): SchemaLog {
  const { clock, partitions, store, topics } = context;
  return {
    get isLeader() {
      return partitions.lookup(schemasTopicName, 0).kind === 'leading';
    },
    get isUnconfirmed() {
      if (context.isolation?.isUnconfirmed !== true) return false;
      return store.state.topics.get(schemasTopicName)?.partitions[0]?.replicas.length !== 1;
    },
    async endOffset() {
      if (!store.state.topics.has(schemasTopicName)) {
        // Another broker may have created the topic, and acknowledged a schema, before this one has heard of it.
        const { topics: existing } = await store.read({ barrier: true, timeoutMs: leaderTimeoutMs });
        if (!existing.has(schemasTopicName)) return 0;
      }
      const range = { fromOffset: -1, waitMs: leaderTimeoutMs };
      const timeoutError = (): Error => new Error(`there was no response within ${leaderTimeoutMs} ms`);
      const deadline = { clock, timeoutMs: leaderTimeoutMs, timeoutError };
      const part = await withDeadline((signal) => readFromLeader(context, range, signal), deadline);
      if (part === undefined) throw new SchemaLogError('UNAVAILABLE', `${schemasTopicName} has no leader`);
      return part.endOffset;
    },
    read: (signal) => readAll(context, compression, signal),
    async append(records, nextOffset) {
      if (!store.state.topics.has(schemasTopicName)) await topics.createOnFirstUse(schemasTopicName);
      const lookup = partitions.lookup(schemasTopicName, 0);
      if (lookup.kind !== 'leading')
        throw new SchemaLogError('NOT_LEADER', `this broker does not lead ${schemasTopicName}`);
      await append(lookup.partition, records, nextOffset, clock.wallTimeMs());
    },
    mayLackIds(skippedAtOffset) {
      const lookup = partitions.lookup(schemasTopicName, 0);
      return lookup.kind === 'leading' && mayLackIds(store.state, lookup.partition, skippedAtOffset);
    },
  };
}

async function append(
  partition: Partition,
  records: readonly SchemaRecord[],
  nextOffset: number,
  timestamp: number,
): Promise<void> {
  if (!partition.settings.compacted) {
    const message = `${schemasTopicName} would lose schemas: set its cleanup.policy to compact`;
    throw new SchemaLogError('UNAVAILABLE', message);
  }
  if (partition.latestOffset === undefined || partition.logEndOffset !== nextOffset) {
    throw new SchemaLogError('CONFLICT', `${schemasTopicName} ends at ${partition.logEndOffset}, not at ${nextOffset}`);
  }
  const result = partition.append(encodeRecordBatch(records, { timestamp }), { acks: 'all' });
  if (result.kind === 'refused') throw refusal(result);
  try {
    await partition.whenAcknowledged(result.endOffset, { timeoutMs: appendMs });
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    throw new SchemaLogError('UNAVAILABLE', toError(thrown).message, thrown);
  }
}

function refusal({ code, message }: RefusedBatch): SchemaLogError {
  return new SchemaLogError(code === 'NOT_LEADER_OR_FOLLOWER' ? 'NOT_LEADER' : 'UNAVAILABLE', message);
}

/** Reads the topic until it is deleted, or has lost records by an unclean election. */
async function* readAll(
  context: RegistryContext,
  compression: Compression,
  signal: AbortSignal,
): AsyncGenerator<SchemaChunk> {
  const { store } = context;
  const identity = await whenKnown(store, signal);
  const replaced = new AbortController();
  const unsubscribe = store.subscribe(() => {
    if (identityOf(store) !== identity) replaced.abort();
  });
  try {
    for (let nextOffset = 0; !replaced.signal.aborted;) {
      const part = await follow(context, nextOffset, AbortSignal.any([signal, replaced.signal]));
      if (part === undefined) continue;
      if (part.endOffset < nextOffset) return;
      const chunk = await decode(part, nextOffset, context.clock, compression);
      nextOffset = chunk.nextOffset;
      yield chunk;
    }
  } catch (thrown) {
    if (!replaced.signal.aborted) throw thrown;
  } finally {
    unsubscribe();
  }
}

/** Waits for records after an offset. @returns undefined if there are none yet, or the leader does not respond */
async function follow(
  context: RegistryContext,
  fromOffset: number,
  signal: AbortSignal,
): Promise<ReadPart | undefined> {
  const { store, clock } = context;
  const leader = leaderOf(context);
  const deposed = new AbortController();
  const unsubscribe = store.subscribe(() => {
    if (leaderOf(context) !== leader) deposed.abort();
  });
  // biome-ignore lint/plugin: a change of the leader aborts the same signal.
  const late = clock.setTimer(2 * followMs, () => deposed.abort());
  try {
    const range = { fromOffset, waitMs: followMs };
    const part = await readFromLeader(context, range, AbortSignal.any([signal, deposed.signal]));
    if (part !== undefined) return part;
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    signal.throwIfAborted();
  } finally {
    late.cancel();
    unsubscribe();
  }
  await delay(clock, retryMs, signal);
  return undefined;
}

async function decode(
  part: ReadPart,
  fromOffset: number,
  clock: Clock,
  compression: Compression,
): Promise<SchemaChunk> {
  const turns = createTurns(clock);
  const records: StoredSchemaRecord[] = [];
  // Compaction may have removed everything up to the end.
  let nextOffset = part.records.length === 0 ? Math.max(fromOffset, part.endOffset) : fromOffset;
  for await (const { bytes, codec } of readBatches(part.records, { compression })) {
    nextOffset = batchLastOffset(bytes) + 1;
    if (batchIsControl(bytes)) continue;
    for (const { offset, timestamp: timestampMs, key, value } of decodeRecords(bytes, 0, { codec })) {
      if (turns.isOver()) await turns.next();
      if (offset >= fromOffset) records.push({ offset, timestampMs, key, value });
    }
  }
  return { records, nextOffset };
}

/** Changes when earlier records are no longer valid. */
function identityOf({ state }: Pick<MetadataStore, 'state'>): string | undefined {
  const topic = state.topics.get(schemasTopicName);
  return topic && `${topic.topicId} ${topic.partitions[0]?.uncleanEpoch ?? 0}`;
}

/** Resolves when the topic exists. */
async function whenKnown(store: MetadataStore, signal: AbortSignal): Promise<string> {
  const known = Promise.withResolvers<string>();
  const look = (): void => {
    const identity = identityOf(store);
    if (identity !== undefined) known.resolve(identity);
  };
  signal.throwIfAborted();
  const unsubscribe = store.subscribe(look);
  look();
  try {
    return await untilAborted(known.promise, signal);
  } finally {
    unsubscribe();
  }
}
