import { fileURLToPath } from 'node:url';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { MissingError } from '@streambus-testing/ecosystem';
import { startBrokerProcess, startLineProcess } from '@streambus-testing/harness';
import { batchOf, requestFrame } from '../broker/kafka-call.ts';
import { type ProduceLoadOptions, runProduceLoad } from '../broker/produce-load.ts';
import { type Contender, whileOthersPause } from '../cluster/contender.ts';
import { startKafka } from '../cluster/start.ts';
import type { Plan } from './plan.ts';
import { printSample, type Sample } from './sample.ts';

const flatPipeline = fileURLToPath(new URL('../../peers/flat-pipeline.ts', import.meta.url));
/** The only version that the flat pipeline understands. */
const produceVersion = 7;
/** The JVM compiles for much longer than V8. */
const kafkaWarmUpFactor = 6;
const setupTimeoutMs = 300_000;

interface Server extends Contender {
  readonly name: 'streambus' | 'flat' | 'kafka';
  readonly pids: readonly [number];
}

/** Loads one broker of each system with requests of one record. `owner` stops the brokers if the run is interrupted. */
export async function measureSingleBroker(
  plan: Plan,
  directory: string,
  owner: AsyncDisposableStack,
): Promise<Sample[]> {
  if (plan.single.partitions.length === 0) return [];
  await using stack = owner.use(new AsyncDisposableStack());
  const servers = await startServers(plan, directory, stack);
  const samples: Sample[] = [];
  for (const [index, partitions] of plan.single.partitions.entries()) {
    const topic = `small-${partitions}`;
    const requests = requestsFor(topic, partitions, plan.single.recordBytes);
    const load = (server: Server, warmUpMs: number, windowMs: number) => {
      const target = { port: Number(server.bootstrap.split(':').at(-1)), pid: server.pids[0] };
      const options = { ...target, ...requests, connections: 16, depth: 5, warmUpMs, windowMs };
      return whileOthersPause(servers, server, () => runProduceLoad(options));
    };
    for (const server of servers) {
      if (server.name !== 'flat') await createTopic(server, topic, partitions);
      if (index === 0) await load(server, plan.firstWarmUpMs * (server.name === 'kafka' ? kafkaWarmUpFactor : 1), 0);
    }
    for (let round = 1; round <= plan.rounds; round++) {
      for (const server of round % 2 === 1 ? servers : servers.toReversed()) {
        const { requestsPerSecond, p50Ms, p99Ms, processorUs } = await load(server, plan.warmUpMs, plan.windowMs);
        const sample = {
          system: server.name,
          partitions,
          perSecond: requestsPerSecond,
          p50Ms,
          p99Ms,
          cpuUs: processorUs,
        };
        samples.push(sample);
        printSample(round, sample);
      }
    }
  }
  return samples;
}

async function startServers({ systems }: Plan, directory: string, stack: AsyncDisposableStack): Promise<Server[]> {
  const servers: Server[] = [];
  if (systems.includes('streambus')) {
    const { bootstrap, pid } = stack.use(await startBrokerProcess({ dataDir: `${directory}/single` }));
    servers.push({ name: 'streambus', bootstrap, pids: [pid] });
  }
  if (systems.includes('flat')) {
    const parameters = ['--conditions=@streambus/source', flatPipeline, `${directory}/flat`];
    const flat = stack.use(startLineProcess(process.execPath, parameters));
    await flat.until('the flat pipeline listens', (lines) => lines.length > 0);
    servers.push({ name: 'flat', bootstrap: `127.0.0.1:${flat.lines[0]}`, pids: [flat.pid] });
  }
  if (!systems.includes('kafka')) return servers;
  try {
    const kafka = await startKafka(stack, { directory, count: 1 });
    servers.push({ name: 'kafka', bootstrap: kafka.bootstrap, pids: [kafka.pids[0] ?? Number.NaN] });
  } catch (thrown) {
    if (!(thrown instanceof MissingError)) throw thrown;
    console.log(`Apache Kafka is skipped: ${thrown.message}`);
  }
  return servers;
}

/** Resolves when every partition has accepted a record: the load itself does not retry. */
async function createTopic({ bootstrap }: Server, topic: string, partitions: number): Promise<void> {
  await using cluster = connect(bootstrap, { timeoutMs: setupTimeoutMs });
  await cluster.admin.createTopic(topic, { partitions, replicas: 1 });
  const records = Array.from({ length: partitions }, (_, partition) => ({ partition, value: 'first' }));
  await cluster.sendAll(topic, records);
}

function requestsFor(
  topic: string,
  partitions: number,
  recordBytes: number,
): Pick<ProduceLoadOptions, 'frame' | 'errorCodeAt'> {
  const records = batchOf({ name: topic, recordBytes, recordsPerBatch: 1, depth: 1 });
  const frame = Array.from({ length: partitions }, (_, index) =>
    requestFrame(apis.produce, produceVersion, {
      acks: -1,
      timeoutMs: 30_000,
      topicData: [{ name: topic, partitionData: [{ index, records }] }],
    }),
  );
  // The error code follows the length, correlation id, topic count, name, partition count and partition index.
  return { frame, errorCodeAt: 4 + 4 + 4 + (2 + topic.length) + 4 + 4 };
}
