import { join } from 'node:path';
import type { ClusterLink } from '@streambus/client/tools';
import { type DiskFile, rethrowProgrammingError, toError, type WarningCode } from '@streambus/runtime';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import type { ClientConnection } from '../../client/client-connection.ts';
import { requireBroker } from '../../client/first-contact.ts';
import { findTopic, openCluster } from '../../client/open-cluster.ts';
import { findStarts } from '../../client/partition-offsets.ts';
import { createPartitionSource } from '../../client/partition-source.ts';
import { advise } from '../../output/warning.ts';
import { formatJsonLine } from '../../records/json-notation.ts';
import type { ConsumedRecord } from '../../records/record.ts';
import type { Response } from './output.ts';

type Range = Response['uncopied'][number];

/** Longer than an election takes after a broker has crashed. */
const timeoutMs = 15_000;
const readCommitted = 1;

/**
 * Writes the committed records of some ranges to `DIRECTORY/TOPIC.ndjson`, as `consume --json` prints them. A file gets
 * that name only when it is complete and on the disk, because the records are truncated next.
 *
 * @throws CliError for the topics that cannot be saved, after the others are
 */
export async function saveUncopied(
  directory: string,
  { uncopied, version }: Pick<Response, 'uncopied' | 'version'>,
  connection: ClientConnection,
  context: CliContext,
): Promise<void> {
  const { disk, stderr } = context;
  if (version < 3) throw new CliError('CLI_FAILED', '--save-to: the broker does not list uncopied records; upgrade it');
  const failures: string[] = [];
  for (const [topic, ranges] of Map.groupBy(uncopied, (range) => range.topic)) {
    const path = join(directory, `${topic}.ndjson`);
    const unfinished = `${path}.part`;
    try {
      if ((await disk.stat(path)) !== undefined) throw new Error('the file exists; name another directory');
      await disk.makeDirectory(directory, 'secret');
      if ((await disk.stat(unfinished)) !== undefined) await disk.remove(unfinished);
      const file = await disk.open(unfinished, 'secret');
      const count = await writeRanges(file, ranges, connection, context).finally(() => file.close());
      await disk.rename(unfinished, path);
      await disk.syncDirectory(directory);
      stderr.write(`saved ${count === 1 ? '1 record' : `${count} records`} of ${topic} to ${path}\n`);
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      failures.push(`cannot save ${topic} to ${path}: ${toError(thrown).message}`);
    }
  }
  if (failures.length > 0) throw new CliError('CLI_FAILED', failures.join('\n'));
}

/** @returns the number of records */
async function writeRanges(
  file: DiskFile,
  ranges: readonly Range[],
  connection: ClientConnection,
  context: CliContext,
): Promise<number> {
  let [count, position] = [0, 0];
  for (const range of ranges) {
    const cluster = await openCluster(await requireBroker(connection, `cannot read ${range.topic}`), { timeoutMs });
    try {
      for await (const records of readRange(cluster, range, context)) {
        const bytes = Buffer.concat(records.map(formatJsonLine));
        await file.write([bytes], position);
        position += bytes.length;
        count += records.length;
      }
    } finally {
      cluster.close();
    }
  }
  await file.sync();
  return count;
}

async function* readRange(
  cluster: ClusterLink,
  { topic, partition, fromOffset, toOffset }: Range,
  { stderr }: CliContext,
): AsyncGenerator<readonly ConsumedRecord[]> {
  await findTopic(cluster, topic, { partition });
  const options = {
    cluster,
    partition,
    isolationLevel: readCommitted,
    notice: (text: string, code: WarningCode): void => advise({ stderr }, text, code),
    findLast: async () => new Map<number, number>(),
  };
  if (toOffset < 0) throw new Error(`the leader of partition ${partition} does not respond`);
  const end = (await findStarts(options, topic, { kind: 'end' }))[0]?.end ?? 0;
  if (end < toOffset)
    throw new Error(
      `partition ${partition} cannot be read from offset ${end} on yet, because of an open transaction or a replica that is behind; repeat the command`,
    );
  const source = await createPartitionSource({
    ...options,
    topics: [topic],
    from: { kind: 'offset', offset: BigInt(fromOffset) },
    exitOnEnd: true,
    checkCrcs: true,
    stop: new AbortController().signal,
    isRemote: async () => false,
  });
  try {
    for (let records = await source.next(); records !== undefined; records = await source.next()) yield records;
  } finally {
    await source.close();
  }
}
