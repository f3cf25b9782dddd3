import { basename, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { bulkClients, clientNames, javaScriptClients } from '../src/clients/driven-client.ts';
import { measureDistant } from '../src/clients/speed/distant.ts';
import { measureSpeed, type SpeedTask, speedMeasures, type Window } from '../src/clients/speed/measure.ts';
import { unpackClient } from '../src/clients/speed/unpack.ts';
import type { Contender } from '../src/cluster/contender.ts';
import { startKafka } from '../src/cluster/start.ts';
import { compileWithLibrdkafka } from '../src/compile-librdkafka.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readNumbers, readParts } from '../src/options.ts';
import { median } from '../src/statistics.ts';
import { printTable } from '../src/table.ts';

/** How fast clients are with one broker of StreamBus, and with one of Apache Kafka. */
const clients = [...javaScriptClients, ...bulkClients, 'librdkafka'] as const;
const { values } = parseArgs({
  options: {
    brokers: { type: 'string' },
    clients: { type: 'string' },
    only: { type: 'string' },
    packed: { type: 'string', multiple: true, default: [] },
    'node-flag': { type: 'string', multiple: true, default: [] },
    'record-bytes': { type: 'string', default: '100,1024' },
    rounds: { type: 'string', default: '3' },
    seconds: { type: 'string', default: '5' },
  },
});
const tarballs = new Map(values.packed.map((file) => [basename(file, '.tgz'), file]));
const parts = readParts('only', values.only, [...speedMeasures, 'distant']);
const plan = {
  clients: readParts('clients', values.clients, clients).flatMap((client) =>
    client.startsWith('streambus') && tarballs.size > 0
      ? Array.from(tarballs.keys(), (name) => `${client}@${name}`)
      : client,
  ),
  nodeFlags: values['node-flag'],
  measures: parts.filter((part) => part !== 'distant'),
  recordSizes: readNumbers('record-bytes', values['record-bytes']),
  rounds: readNumber('rounds', values.rounds),
  windowMs: readNumber('seconds', values.seconds, 0.1) * 1000,
};
const brokers = readParts('brokers', values.brokers, ['streambus', 'kafka']);
// The part `distant` starts its own brokers.
const wanted = plan.measures.length > 0 ? brokers : [];
const program = await compileWithLibrdkafka('librdkafka-bench');
if (typeof program === 'string') throw new Error(program);
await using stack = new AsyncDisposableStack();
// Brokers must not outlive an interrupted run.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
stack.use(program);
const { path: directory } = stack.use(await makeTemporaryDirectory());
const { path: packages } = stack.use(await makeTemporaryDirectory());
const packed = new Map<string, string>();
for (const [name, file] of tarballs) packed.set(name, await unpackClient(resolve(file), packages));
const contenders: Contender[] = [];
if (wanted.includes('streambus')) {
  // As Apache Kafka: the system writes to the disk when it wants to.
  const settings = ['flush.policy=os', 'group.initial.rebalance.delay.ms=0'];
  const broker = stack.use(await startBrokerProcess({ dataDir: directory, settings }));
  contenders.push({ name: 'StreamBus', bootstrap: broker.bootstrap, pids: [broker.pid] });
}
if (wanted.includes('kafka')) {
  contenders.push({ ...(await startKafka(stack, { directory, count: 1 })), name: 'Apache Kafka' });
}

printMachine();
const figures = new Map<string, { readonly task: SpeedTask; readonly windows: Window[] }>();
await measureSpeed({ ...plan, packed, contenders, program: program.path }, (task, window) => {
  const name = [task.contender.name, task.recordBytes, task.measure, task.client].join(' ');
  const known = figures.get(name) ?? { task, windows: [] };
  figures.set(name, known);
  known.windows.push(window);
  console.log(`${name}: ${JSON.stringify(window)}`);
});
for (const measure of speedMeasures) print(measure);
if (parts.includes('distant') && brokers.includes('streambus')) await measureDistant(stack, { ...plan, packed });
printMachine();

function print(measure: SpeedTask['measure']): void {
  const rows = [...figures.values()].filter(({ task }) => task.measure === measure);
  if (rows.length === 0) return;
  const isThrough = measure === 'through';
  const title = {
    produce: 'produced at full speed; CPU time of the client',
    consume: 'read from the beginning; CPU time of the client',
    through: '1000 records a second: from sending one to its acknowledgement, and to reading it',
  }[measure];
  const columns = isThrough
    ? ['p50 ms', 'p99 ms', 'read p50 ms', 'read p99 ms']
    : ['records/s', 'of librdkafka', 'µs for a record'];
  printTable(
    title,
    ['broker', 'bytes', 'client', ...columns],
    rows.map(({ task, windows }) => {
      const middle = (of: (window: Window) => number | undefined): number =>
        median(windows.map((window) => of(window) ?? Number.NaN));
      const { contender, recordBytes, client } = task;
      const place = [contender.name, `${recordBytes}`, { ...clientNames, librdkafka: 'librdkafka' }[client] ?? client];
      if (isThrough)
        return [
          ...place,
          ...[middle(({ p50Ms }) => p50Ms), middle(({ p99Ms }) => p99Ms)],
          ...[middle(({ readP50Ms }) => readP50Ms), middle(({ readP99Ms }) => readP99Ms)],
        ];
      const reference = rows.find(
        ({ task: other }) =>
          other.client === 'librdkafka' && other.contender === contender && other.recordBytes === recordBytes,
      );
      const speed = middle(perSecond);
      return [
        ...place,
        ...[speed, speed / median(reference?.windows.map(perSecond) ?? [])],
        middle(({ records, processorMs }) => (processorMs * 1000) / records),
      ];
    }),
  );
}

function perSecond({ records, elapsedMs }: Window): number {
  return (records / elapsedMs) * 1000;
}
