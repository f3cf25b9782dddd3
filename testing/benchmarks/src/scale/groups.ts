import { apis, errorByCode } from '@streambus/kafka';
import {
  connectKafka,
  type KafkaClient,
  makeTemporaryDirectory,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { printTable } from '../table.ts';
import { createTopics } from './many-topics.ts';
import { cpuTimeMsOfAll, type IdleFigures, measureIdle, whenIdle } from './process-figures.ts';
import { restart, type StartFigures } from './restart.ts';

/** Costs of groups that have committed an offset. */
interface GroupsFigures {
  readonly committedMs: number;
  /** CPU time of the broker for a commit. */
  readonly commitProcessorUs: number;
  readonly before: IdleFigures;
  readonly idle: IdleFigures;
  /** Until the offset of a group is known after SIGKILL. */
  readonly afterKill: StartFigures;
}

const timeoutMs = 300_000;
const settleWithinMs = 30_000;
const committedAtOnce = 90;

/** Measures one broker by the number of its consumer groups. */
export async function printGroups(sizes: readonly number[]): Promise<void> {
  const rows: number[][] = [];
  for (const groups of sizes) {
    const { before, idle, afterKill, ...figures } = await measureGroups(groups);
    rows.push([
      ...[groups, figures.committedMs, figures.commitProcessorUs],
      ...[(idle.residentBytes - before.residentBytes) / 1024 / groups, idle.processorShare * 100],
      ...[afterKill.readyMs, afterKill.firstRecordMs],
    ]);
  }
  const headings = ['groups', 'committed ms', 'CPU µs each', 'KiB RSS each', 'idle CPU %', 'killed: ready ms'];
  printTable('Consumer groups with an offset', [...headings, 'offset known ms'], rows);
}

async function measureGroups(groups: number): Promise<GroupsFigures> {
  await using directory = await makeTemporaryDirectory();
  await using cluster = await startBrokerProcesses({ dataDir: directory.path, count: 1, readyTimeoutMs: timeoutMs });
  const [topic = ''] = await createTopics(cluster.of(1).port, 1, 1);
  await commitAll(cluster.of(1).port, topic, 100);
  const before = await measureIdle(cluster);
  const usedMs = cpuTimeMsOfAll(cluster);
  const startedMs = performance.now();
  await commitAll(cluster.of(1).port, topic, groups);
  const committedMs = performance.now() - startedMs;
  const commitProcessorUs = ((cpuTimeMsOfAll(cluster) - usedMs) * 1000) / groups;
  await whenIdle(cluster, settleWithinMs);
  const idle = await measureIdle(cluster);
  const afterKill = await restart(cluster, 'kill', () => whenKnown(cluster.of(1).port, topic, nameOf(groups - 1)));
  return { committedMs, commitProcessorUs, before, idle, afterKill };
}

function nameOf(index: number): string {
  return `group-${index}`;
}

/** Commits an offset for each group, as a consumer does that assigns itself its partitions. */
async function commitAll(port: number, topic: string, groups: number): Promise<void> {
  using client = await connectKafka(port, { timeoutMs });
  let next = 0;
  const work = async (): Promise<void> => {
    while (next < groups) await commit(client, topic, nameOf(next++));
  };
  await Promise.all(Array.from({ length: committedAtOnce }, work));
}

async function commit(client: KafkaClient, name: string, groupId: string): Promise<void> {
  const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
  const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics: [{ name, partitions }] };
  for (;;) {
    const { topics } = await client.call(apis.offsetCommit, 7, request);
    const error = errorByCode(topics[0]?.partitions[0]?.errorCode ?? -1)?.name;
    if (error === 'NONE') return;
    if (
      error !== 'COORDINATOR_NOT_AVAILABLE' &&
      error !== 'COORDINATOR_LOAD_IN_PROGRESS' &&
      error !== 'NOT_COORDINATOR'
    )
      throw new Error(`an offset was refused: ${error}`);
    // The first request lets the broker create the topic for offsets.
    await client.call(apis.findCoordinator, 3, { key: groupId });
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

async function whenKnown(port: number, name: string, groupId: string): Promise<void> {
  using client = await connectKafka(port, { timeoutMs });
  for (;;) {
    const request = { groupId, topics: [{ name, partitionIndexes: [0] }] };
    const { errorCode, topics } = await client.call(apis.offsetFetch, 5, request);
    if (errorCode === 0 && topics[0]?.partitions[0]?.committedOffset === 1) return;
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}
