import { BrokerError } from '@streambus/broker-api';
import { type RecoveredTopic, recoveredTopicsFileOf, rewoundDirectoryOf } from '@streambus/cluster';
import type { OffsetsLog, OffsetsLogBatch } from '@streambus/coordinator';
import { type Correction, correctOffsets, correctShareStates } from '@streambus/coordinator/internal';
import { shareStateTopicName } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { type Disk, type Logger, readFileIfPresent, reportIfProgrammingError } from '@streambus/runtime';

/** A commit can have 4 kB of metadata, and its batch must fit into `max.message.bytes`. */
const maxBatchBytes = 64 * 1024;

type Log = Pick<OffsetsLog, 'append'>;
type Ports = { readonly disk: Disk; readonly logger: Logger };

/** Runs before a coordinator reads its partition, and may append to it. */
export type BeforeLoad = (partition: Partition, batches: AsyncIterable<OffsetsLogBatch>, log: Log) => Promise<void>;

/**
 * Moves groups back to where their partitions ended at a recovery, or they would skip the next records. Only progress
 * from before the recovery is changed, so this can be repeated at any time, and the markers of finished logs may be lost.
 *
 * @returns undefined on a broker that has joined after the recovery: it replicates the corrections
 * @throws BrokerError if the first start finds the file with the ends damaged
 */
export async function openGroupRewind(
  dataDir: string,
  recoveryId: string,
  ports: Ports,
): Promise<BeforeLoad | undefined> {
  const { disk } = ports;
  const markers = rewoundDirectoryOf(dataDir, recoveryId);
  const isFirstStart = (await disk.stat(markers)) === undefined;
  const topics = await readTopics(recoveredTopicsFileOf(dataDir, recoveryId), isFirstStart, ports);
  if (topics === undefined) return undefined;
  if (isFirstStart) await disk.makeDirectory(markers).catch(reportIfProgrammingError);
  const finished = new Set(isFirstStart ? [] : (await disk.list(markers)).map(({ name }) => name));
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  const byId = new Map(topics.map((topic) => [topic.topicId, topic]));
  const done = new WeakSet<Partition>();
  return async (state, batches, log) => {
    const isShared = state.topic === shareStateTopicName;
    const firstEpoch = byName.get(state.topic)?.leaderEpochs[state.partition];
    const marker = `${state.topic}-${state.partition}`;
    if (firstEpoch === undefined || done.has(state) || finished.has(marker)) return;
    const untilPosition = state.epochs.find(({ epoch }) => epoch >= firstEpoch)?.startOffset ?? state.logEndOffset;
    const [correct, known] = isShared ? [correctShareStates, byId] : [correctOffsets, byName];
    const endOf = (topic: string, partition: number) => known.get(topic)?.endOffsets[partition] ?? undefined;
    const corrections = await correct(batches, endOf, untilPosition);
    for (const { group, topic, partition, from, to } of corrections.filter(({ from, to }) => from > to)) {
      ports.logger.warn(
        { group, topic: known.get(topic)?.name, partition, from, to },
        'moving a group back to the end of a partition that the recovery has shortened',
      );
    }
    await append(state, corrections, log);
    done.add(state);
    // A power failure can still undo new corrections, so their log is checked again at the next start.
    if (corrections.length > 0) return;
    await disk
      .open(`${markers}/${marker}`, 'write')
      .then((file) => file.close())
      .catch(reportIfProgrammingError);
  };
}

async function readTopics(
  path: string,
  isFirstStart: boolean,
  { disk, logger }: Ports,
): Promise<readonly RecoveredTopic[] | undefined> {
  const bytes = await readFileIfPresent(disk, path);
  const topics = bytes && parseTopics(bytes);
  if (bytes === undefined || topics !== undefined) return topics;
  if (isFirstStart) {
    throw new BrokerError(
      'BROKER_IDENTITY_UNREADABLE',
      `${path} is damaged, so groups beyond the end of a partition would skip new records; to start anyway, remove it, and reset the groups that "streambus groups list" flags before producers write`,
    );
  }
  logger.error(
    { path },
    'the file with the end offsets of the recovery is damaged; check "streambus groups list", and remove it',
  );
  return undefined;
}

function parseTopics(bytes: Uint8Array): readonly RecoveredTopic[] | undefined {
  try {
    const topics: readonly RecoveredTopic[] = JSON.parse(new TextDecoder().decode(bytes));
    const isComplete = ({ name, topicId, endOffsets, leaderEpochs }: RecoveredTopic) =>
      name && topicId && endOffsets.length === leaderEpochs.length;
    return topics.every(isComplete) ? topics : undefined;
  } catch {
    return undefined;
  }
}

async function append(state: Partition, corrections: readonly Correction[], log: Log): Promise<void> {
  const transactions = new Map(
    Array.from(state.producers, ({ producerId, epoch }) => [producerId, { producerId, producerEpoch: epoch }]),
  );
  let [first, sizeBytes] = [0, 0];
  for (const [at, { record, producerId }] of corrections.entries()) {
    sizeBytes += record.key.length + (record.value?.length ?? 0);
    const next = corrections[at + 1];
    if (next !== undefined && next.producerId === producerId && sizeBytes < maxBatchBytes) continue;
    const records = corrections.slice(first, at + 1).map((each) => each.record);
    await log.append(state.partition, records, producerId === undefined ? undefined : transactions.get(producerId));
    [first, sizeBytes] = [at + 1, 0];
  }
}
