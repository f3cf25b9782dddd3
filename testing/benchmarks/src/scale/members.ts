import { apis, errorByCode } from '@streambus/kafka';
import {
  connectKafka,
  type KafkaClient,
  makeTemporaryDirectory,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { median } from '../statistics.ts';
import { printTable } from '../table.ts';
import { createTopics } from './many-topics.ts';
import { cpuTimeMsOfAll, type IdleFigures, measureIdle, whenIdle } from './process-figures.ts';

/** Costs of a consumer group by its size. */
interface MembersFigures {
  /** From the first JoinGroup until each member has its assignment. */
  readonly joinedMs: number;
  /** The same when one more member joins the complete group. */
  readonly rebalancedMs: number;
  /** CPU time of the broker for that. */
  readonly rebalanceProcessorMs: number;
  readonly before: IdleFigures;
  readonly idle: IdleFigures;
  /** Median time of a heartbeat when all members send theirs at once. */
  readonly heartbeatMs: number;
}

const groupId = 'group';
const timeoutMs = 120_000;
const settleWithinMs = 30_000;
/** What a client says about two topics, and about a few partitions. */
const subscription = Buffer.alloc(60, 's');
const assignment = Buffer.alloc(100, 'a');

/** Measures one consumer group by the number of its members. */
export async function printMembers(sizes: readonly number[]): Promise<void> {
  const rows: number[][] = [];
  for (const members of sizes) {
    const { before, idle, ...figures } = await measureMembers(members);
    rows.push([
      ...[members, figures.joinedMs, figures.rebalancedMs, figures.rebalanceProcessorMs, figures.heartbeatMs],
      ...[(idle.residentBytes - before.residentBytes) / 1024 / members, idle.processorShare * 100],
    ]);
  }
  const headings = ['members', 'joined ms', 'one more joined ms', 'its CPU ms', 'heartbeat ms', 'KiB RSS each'];
  printTable('One consumer group', [...headings, 'idle CPU %'], rows);
}

/** Lets members join one group, each on a connection of its own. */
async function measureMembers(count: number): Promise<MembersFigures> {
  await using directory = await makeTemporaryDirectory();
  const settings = [`group.max.size=${count + 1}`];
  await using cluster = await startBrokerProcesses({ dataDir: directory.path, count: 1, settings });
  const { port } = cluster.of(1);
  await createTopics(port, 1, 1);
  const members: Member[] = [];
  try {
    const add = async (): Promise<void> => void members.push(new Member(await connectKafka(port, { timeoutMs })));
    await add();
    await members[0]?.findCoordinator();
    const before = await measureIdle(cluster);
    while (members.length < count) await add();
    const startedMs = performance.now();
    await rebalance(members);
    const joinedMs = performance.now() - startedMs;
    await whenIdle(cluster, settleWithinMs);
    const idle = await measureIdle(cluster);
    const heartbeatsMs = members.map(async (member) => {
      const sentMs = performance.now();
      await member.heartbeat();
      return performance.now() - sentMs;
    });
    const heartbeatMs = median(await Promise.all(heartbeatsMs));
    await add();
    const usedMs = cpuTimeMsOfAll(cluster);
    const againMs = performance.now();
    await rebalance(members.slice(-1), members.slice(0, -1));
    const rebalancedMs = performance.now() - againMs;
    const rebalanceProcessorMs = cpuTimeMsOfAll(cluster) - usedMs;
    return { joinedMs, rebalancedMs, rebalanceProcessorMs, before, idle, heartbeatMs };
  } finally {
    for (const member of members) member.close();
  }
}

/** Lets new members join. The others join again when a heartbeat tells them to. */
async function rebalance(added: readonly Member[], present: readonly Member[] = []): Promise<void> {
  const rejoined = present.map(async (member) => {
    while ((await member.heartbeat()) !== 'REBALANCE_IN_PROGRESS');
    await member.join();
  });
  await Promise.all([...added.map((member) => member.join()), ...rejoined]);
  await Promise.all([...added, ...present].map((member) => member.sync()));
}

/** A member of the group, without the work of a consumer. */
class Member {
  readonly #client: KafkaClient;
  #id = '';
  #generationId = -1;
  /** Of all members, if this one leads the group. */
  #ids: readonly string[] = [];

  constructor(client: KafkaClient) {
    this.#client = client;
  }

  async findCoordinator(): Promise<void> {
    for (;;) {
      const response = await this.#client.call(apis.findCoordinator, 3, { key: groupId });
      if (response.errorCode === 0) return;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }

  async join(): Promise<void> {
    const protocols = [{ name: 'range', metadata: subscription }];
    const common = { groupId, sessionTimeoutMs: timeoutMs, rebalanceTimeoutMs: timeoutMs, protocolType: 'consumer' };
    for (;;) {
      const request = { ...common, memberId: this.#id, protocols };
      const response = await this.#client.call(apis.joinGroup, 5, request);
      this.#id = response.memberId;
      const name = errorByCode(response.errorCode)?.name;
      if (name === 'MEMBER_ID_REQUIRED') continue;
      if (response.errorCode !== 0) throw new Error(`a member was refused: ${name}`);
      this.#generationId = response.generationId;
      this.#ids = response.members.map(({ memberId }) => memberId);
      return;
    }
  }

  async sync(): Promise<void> {
    const assignments = this.#ids.map((memberId) => ({ memberId, assignment }));
    const request = { groupId, generationId: this.#generationId, memberId: this.#id, assignments };
    const { errorCode } = await this.#client.call(apis.syncGroup, 3, request);
    if (errorCode !== 0) throw new Error(`an assignment was refused: ${errorByCode(errorCode)?.name}`);
  }

  /** @returns the name of the error, or NONE */
  async heartbeat(): Promise<string | undefined> {
    const request = { groupId, generationId: this.#generationId, memberId: this.#id };
    const { errorCode } = await this.#client.call(apis.heartbeat, 3, request);
    return errorByCode(errorCode)?.name;
  }

  close(): void {
    this.#client.close();
  }
}
