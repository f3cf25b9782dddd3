import { apis } from '@streambus/kafka';
import { startBrokerProcess } from '@streambus-testing/harness';
import { startBareServer } from '../../broker/bare-server.ts';
import { batchOf, callBroker, createTopic, requestFrame } from '../../broker/kafka-call.ts';
import { runProduceLoad } from '../../broker/produce-load.ts';
import { coldLimits, shortLimits } from '../../warm-up.ts';
import type { PartContext } from '../part.ts';

const topic = 'requests';
const indexes = Array.from({ length: 100 }, (_, index) => index);
const shape = { name: '100 B, alone', recordBytes: 100, recordsPerBatch: 1, depth: 5 };
/** The only version that the flat pipeline reads. */
const produceVersion = 7;

/** The CPU time of one broker for requests with one record each, beside a lower bound in Node. */
export async function measure({ recorder, stack, directory }: PartContext): Promise<void> {
  const broker = stack.use(await startBrokerProcess({ dataDir: `${directory}/streambus` }));
  await createTopic(broker.port, topic, indexes.length);
  const flat = stack.use(await startBareServer([`${directory}/flat`, indexes.length], 'flat-pipeline'));
  const frames = indexes.map((index) => {
    const topicData = [{ name: topic, partitionData: [{ index, records: batchOf(shape) }] }];
    return requestFrame(apis.produce, produceVersion, { acks: -1, timeoutMs: 30_000, topicData });
  });
  const load = { frames, connections: 16, depth: shape.depth, warmUpMs: 200, windowMs: recorder.size(2000, 300) };
  const ours = { name: 'streambus', server: broker, limits: coldLimits, sent: 0 };
  const systems = [ours, { name: 'flat', server: flat, limits: shortLimits, sent: 0 }];
  const run = async (system: (typeof systems)[number]) => {
    const { port, pid } = system.server;
    const { requests, requestsPerSecond, processorUs } = await runProduceLoad({ ...load, port, pid });
    system.sent += requests;
    return { perSecond: requestsPerSecond, cpuUs: processorUs };
  };
  for (const system of systems)
    await recorder.warmUp(`${system.name} with one record per request`, system.limits, () => run(system));
  await recorder.compare('single-records', 7, systems, run);
  // The load does not decode responses, and a refused request would be cheap.
  const stored = await countRecords(broker.port);
  if (stored !== ours.sent) throw new Error(`${ours.sent} records were sent, but the topic has ${stored}`);
}

async function countRecords(port: number): Promise<number> {
  const partitions = indexes.map((partitionIndex) => ({ partitionIndex, timestamp: -1 }));
  const { topics } = await callBroker(port, apis.listOffsets, 5, {
    replicaId: -1,
    topics: [{ name: topic, partitions }],
  });
  return topics.flatMap((each) => each.partitions).reduce((sum, { offset }) => sum + offset, 0);
}
