import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { apis, errorCode } from '@streambus/kafka';
import { startApacheKafka } from '@streambus-testing/ecosystem';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { startTracedBroker } from '@streambus-testing/harness/turns';
import { callBroker } from '../src/broker/kafka-call.ts';
import { cpuTimeMs } from '../src/broker/process-usage.ts';
import { MeasuredGroup } from '../src/consumer-groups/group.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';
import { median } from '../src/statistics.ts';
import { printTable } from '../src/table.ts';

/** Time for a rebalance of one large group with `group.protocol=consumer`: StreamBus beside Apache Kafka. */
const { values } = parseArgs({
  options: {
    members: { type: 'string', default: '1000' },
    topics: { type: 'string', default: '10' },
    partitions: { type: 'string', default: '10000' },
    rounds: { type: 'string', default: '3' },
    only: { type: 'string' },
    /** A running broker of Apache Kafka, in place of one that is started here. */
    beside: { type: 'string' },
    'beside-pid': { type: 'string', default: '0' },
    /** Prints the turns of StreamBus's event loop of more than 10 ms, which makes it slower. */
    turns: { type: 'boolean', default: false },
  },
});
const products = readParts('only', values.only, ['streambus', 'kafka']);
const rounds = readNumber('rounds', values.rounds);
const members = readNumber('members', values.members);
const topicCount = readNumber('topics', values.topics);
const partitionsPerTopic = Math.floor(readNumber('partitions', values.partitions) / topicCount);
const settings = {
  'group.consumer.min.heartbeat.interval.ms': 1000,
  'group.consumer.heartbeat.interval.ms': 1000,
  'group.consumer.max.size': members + 1,
};

/** A broker under load. */
interface Contender {
  readonly address: string;
  readonly pid: number;
  /** Says what it noticed since the last time. */
  report(): Promise<void>;
}

await using stack = new AsyncDisposableStack();
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
const directory = stack.use(await makeTemporaryDirectory()).path;
const start: Readonly<Record<(typeof products)[number], () => Promise<Contender>>> = {
  async streambus() {
    const options = {
      dataDir: `${directory}/streambus`,
      settings: Object.entries(settings).map(([name, value]) => `${name}=${value}`),
    };
    if (!values.turns) {
      const { bootstrap: address, pid } = stack.use(await startBrokerProcess(options));
      return { address, pid, report: async () => undefined };
    }
    const { broker, reports } = await startTracedBroker(options);
    const { bootstrap: address, pid } = stack.use(broker);
    return {
      address,
      pid,
      async report() {
        const { count, longest } = await reports.ask(pid);
        console.log(`  ${count} long turns`);
        for (const { ms, causes } of longest) console.log([`  ${ms} ms`, ...causes].join('\n    '));
      },
    };
  },
  async kafka() {
    if (values.beside !== undefined)
      return { address: values.beside, pid: Number(values['beside-pid']), report: async () => undefined };
    const javaOptions = ['-Xms1g', '-Xmx1g', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20'];
    const cluster = stack.use(await startApacheKafka({ directory, count: 1, javaOptions, settings }));
    return { address: cluster.bootstrap, pid: cluster.pids[0] ?? 0, report: async () => undefined };
  },
};

async function createTopics(address: string): Promise<readonly string[]> {
  const names = Array.from({ length: topicCount }, (_, index) => `topic-${index}`);
  for (const name of names) {
    const topic = { name, numPartitions: partitionsPerTopic, replicationFactor: 1, assignments: [], configs: [] };
    const { topics } = await callBroker(address, apis.createTopics, 5, { topics: [topic], timeoutMs: 60_000 });
    const isThere = [errorCode('NONE'), errorCode('TOPIC_ALREADY_EXISTS')].includes(topics[0]?.errorCode ?? -1);
    if (!isThere) throw new Error(`topic ${name} cannot be created: ${topics[0]?.errorMessage}`);
  }
  // The first request creates the topic of the coordinator.
  for (;;) {
    const coordinator = await callBroker(address, apis.findCoordinator, 3, { key: 'crowd' });
    if (coordinator.errorCode === 0) return names;
    await setTimeout(100);
  }
}

const steps: readonly (readonly [name: string, isJoining: boolean, from: number, to: number])[] = [
  ['all members join', true, 0, members],
  ['one more joins', true, members, members + 1],
  ['one leaves', false, members, members + 1],
  ['a tenth leaves', false, 0, Math.ceil(members / 10)],
  ['a tenth joins', true, 0, Math.ceil(members / 10)],
];

printMachine();
const rows: (string | number)[][] = [];
for (const name of products) {
  const contender = await start[name]();
  const topics = await createTopics(contender.address);
  using group = await MeasuredGroup.connect(contender.address, members + 1, topics, topicCount * partitionsPerTopic);
  await contender.report();
  const figures = steps.map(() => ({ elapsedMs: [] as number[], processorMs: [] as number[] }));
  for (let round = 0; round < rounds; round++) {
    for (const [index, [step, isJoining, from, to]] of steps.entries()) {
      // A new assignment is due then.
      await setTimeout(1000);
      const usedMs = cpuTimeMs(contender.pid);
      const elapsedMs = await group.change(isJoining, from, to);
      const costMs = cpuTimeMs(contender.pid) - usedMs;
      figures[index]?.elapsedMs.push(elapsedMs);
      figures[index]?.processorMs.push(costMs);
      console.log(`${name}, ${step}: ${Math.round(elapsedMs)} ms, ${Math.round(costMs)} ms of CPU time`);
      await contender.report();
    }
    await group.disperse();
  }
  for (const [index, [step]] of steps.entries())
    rows.push([name, step, median(figures[index]?.elapsedMs ?? []), median(figures[index]?.processorMs ?? [])]);
  // An idle broker takes CPU time too.
  const { pid } = contender;
  if (pid === 0) continue;
  process.kill(pid, 'SIGSTOP');
  stack.defer(() => void process.kill(pid, 'SIGCONT'));
}
printTable(`${members} members, ${values.partitions} partitions`, ['broker', 'change', 'ms', 'CPU ms'], rows);
printMachine();
