import { writeFile } from 'node:fs/promises';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { freePort, makeTemporaryDirectory } from '@streambus-testing/harness';
import type { Contender } from '../src/cluster/contender.ts';
import { createLoad } from '../src/cluster/load.ts';
import { type ClusterFigures, measureClusters } from '../src/cluster/measure.ts';
import { flushes, measures, parseShapes, quickPlan, usualPlan } from '../src/cluster/plan.ts';
import { printClusterFigures } from '../src/cluster/report.ts';
import { createSecuredClient } from '../src/cluster/secured-clients.ts';
import { findBinary, startKafka, startStreamBus, writeCertificates } from '../src/cluster/start.ts';
import { compileWithLibrdkafka } from '../src/compile-librdkafka.ts';
import { createCloudDisk } from '../src/disks/cloud-disk.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';
import { disposeWhenStopped } from '../src/stop-signals.ts';
import { formatNumber } from '../src/table.ts';

/** Three brokers with three replicas under librdkafka, beside other clusters in the same run. */
const { values } = parseArgs({
  options: {
    bootstrap: { type: 'string' },
    pids: { type: 'string' },
    beside: { type: 'string' },
    checkout: { type: 'string' },
    'beside-pids': { type: 'string' },
    secured: { type: 'boolean', default: false },
    'beside-clients': { type: 'string' },
    'beside-authority': { type: 'string' },
    quick: { type: 'boolean', default: false },
    shapes: { type: 'string' },
    flush: { type: 'string' },
    only: { type: 'string' },
    'warm-up-ms': { type: 'string' },
    'writes-per-second': { type: 'string' },
    rounds: { type: 'string' },
    json: { type: 'string' },
  },
});
const basis = values.quick ? quickPlan : usualPlan;
const plan = {
  ...basis,
  shapes: values.shapes === undefined ? basis.shapes : parseShapes(values.shapes),
  flushes: readParts('flush', values.flush, flushes),
  measures: readParts('only', values.only, measures),
  rounds: readNumber('rounds', values.rounds ?? basis.rounds),
  firstWarmUpMs: readNumber('warm-up-ms', values['warm-up-ms'] ?? basis.firstWarmUpMs),
};
const program = await compileWithLibrdkafka('librdkafka-bench');
if (typeof program === 'string') throw new Error(program);
await using stack = new AsyncDisposableStack();
disposeWhenStopped(stack);
stack.use(program);
const dataDirectory = await createDataDirectory();
const contenders = [values.bootstrap === undefined ? await startOurs() : given('given', values.bootstrap, values.pids)];
if (values.beside === 'kafka') contenders.push(await startKafka(stack, { directory: dataDirectory }));
else if (values.beside !== undefined) {
  const beside = given('beside', values.beside, values['beside-pids']);
  const { 'beside-clients': bootstrap, 'beside-authority': ca } = values;
  const isSecured = bootstrap !== undefined && ca !== undefined;
  const administration = values.beside.split(',')[0] ?? '';
  contenders.push(
    isSecured ? { ...beside, clients: await createSecuredClient(administration, bootstrap, ca) } : beside,
  );
}
if (values.checkout !== undefined) {
  const options = { dataDir: `${dataDirectory}/checkout`, binary: findBinary(values.checkout) };
  contenders.push({ ...(await startStreamBus(stack, options)), name: 'checkout' });
}

const loadBefore = loadavg();
printMachine();
const figures: ClusterFigures[] = [];
await measureClusters(contenders, createLoad(program.path), plan, {
  onFigures(one) {
    figures.push(one);
    const { contender, flush, recordBytes, partitions, recordsPerSecond } = one;
    console.log(
      `${flush} ${recordBytes}x${partitions} ${contender}: ${formatNumber(recordsPerSecond / 1e3)} k records/s`,
    );
  },
  onFailed({ recordBytes, partitions }, flush, { message }) {
    console.log(`${flush} ${recordBytes}x${partitions} is left out of this round: ${message}`);
    process.exitCode = 1;
  },
});
printClusterFigures(figures);
const file = values.json ?? join(tmpdir(), `streambus-bench-cluster-${Date.now()}.json`);
const report = { startedAt: new Date().toISOString(), loadBefore, loadAfter: loadavg(), plan, figures };
await writeFile(file, `${JSON.stringify(report, null, 2)}\n`);
printMachine();
console.log(file);

/** Where all brokers of this run have their data. */
async function createDataDirectory(): Promise<string> {
  const limit = values['writes-per-second'];
  if (limit === undefined) return stack.use(await makeTemporaryDirectory()).path;
  const disk = await createCloudDisk(stack, { writesPerSecond: readNumber('writes-per-second', limit), isLarge: true });
  const { overwriteMs, appendMs } = disk.measureLatency();
  console.log(`a synced overwrite takes ${formatNumber(overwriteMs)} ms, and an append ${formatNumber(appendMs)} ms`);
  return disk.path;
}

function startOurs(): Promise<Contender> {
  return values.secured ? startSecured(dataDirectory) : startStreamBus(stack, { dataDir: dataDirectory });
}

/** Topics are created on a plaintext listener, and the load comes over TLS with a login. */
async function startSecured(directory: string): Promise<Contender> {
  const { ca, keystore } = await writeCertificates(directory);
  const ports = new Map<number, readonly number[]>();
  for (const id of [1, 2, 3]) ports.set(id, [await freePort(), await freePort()]);
  const cluster = await startStreamBus(stack, {
    dataDir: directory,
    settings: [
      `ssl.keystore.location=${keystore}`,
      'super.users=User:ANONYMOUS',
      'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512',
    ],
    ownSettings: (id) => {
      const [plain, secured] = ports.get(id) ?? [];
      return [`listeners=PLAINTEXT://127.0.0.1:${plain},SASL_SSL://127.0.0.1:${secured}`];
    },
  });
  const addressesOf = (index: number): string =>
    [...ports.values()].map((pair) => `127.0.0.1:${pair[index]}`).join(',');
  const clients = await createSecuredClient(`127.0.0.1:${ports.get(1)?.[0]}`, addressesOf(1), ca);
  return { ...cluster, bootstrap: addressesOf(0), clients };
}

function given(name: string, bootstrap: string, pids = ''): Contender {
  return { name, bootstrap, pids: pids.split(',').filter(Boolean).map(Number) };
}
