import { decodeMetadataState, encodeMetadataStatePieces } from '@streambus/codec';
import {
  createMetadataStateMachine,
  createMetadataStore,
  latestMetadataLevel,
  type MetadataState,
  type MetadataStateMachine,
  metadataFeature,
  type SingleCommand,
  supportedFeatures,
} from '@streambus/metadata';
import { createLocalProposer } from '@streambus/metadata/testing';
import { delay } from '@streambus/runtime';
import { nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createManualClock } from '@streambus/runtime/testing';
import {
  Balancer,
  type BrokerServices,
  makeBrokerConfig,
  metadataHandler,
  silentLogger,
  startControllerTasks,
} from 'streambus/internal';
import { printTable } from '../table.ts';
import { medianTime, timeOf, usedHeap } from './cpu-time.ts';

const partitionsOfTopic = 100;
const replicationFactor = 3;
/** Brokers that fail, one after the other. */
const lostBrokers = 9;

/** Measures the metadata of a cluster whose other brokers exist in it alone: CPU time of each change on every broker, and memory. */
export async function printMetadata(sizes: readonly number[], brokers: number): Promise<void> {
  const columns: (readonly Figure[])[] = [];
  for (const partitions of sizes) columns.push(await measure(partitions, brokers));
  const rows = (columns[0] ?? []).map(([what], index) => [what, ...columns.map((column) => column[index]?.[1] ?? 0)]);
  const title = `Metadata of ${brokers} brokers, ${replicationFactor} replicas: CPU time in ms, memory in MiB`;
  printTable(title, ['partitions', ...sizes.map((size) => size.toLocaleString('en'))], rows);
}

type Figure = readonly [what: string, value: number];

async function measure(partitions: number, brokers: number): Promise<readonly Figure[]> {
  const before = usedHeap();
  const machine = createMetadataStateMachine();
  // Parts of every broker follow the changes.
  let changed = 0;
  machine.onDelta(({ partitions: all }) => {
    changed += all.length;
  });
  for (let id = 1; id <= brokers; id++) start(machine, id, 0);
  apply(machine, { kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel });
  const topics = partitions / partitionsOfTopic;
  for (let index = 0; index < topics; index++) apply(machine, newTopic(index));
  const heap = (usedHeap() - before) / 2 ** 20;
  let next = topics;
  const created = medianTime(() => apply(machine, newTopic(next++)));
  const lost = Array.from({ length: lostBrokers }, (_, index) => index + 1);
  const fenced = medianTime(() => apply(machine, { kind: 'fenceBroker', ...identity(lost.pop() ?? 0, 0) }));
  const continued = await timeOf(() => {
    for (let id = lostBrokers + 1; id <= brokers; id++)
      apply(machine, { kind: 'continueWithout', ...identity(id, 0), absentBrokerIds: [lostBrokers] });
  });
  const asked = await timeRequests(machine, topics);
  let restarted = 0;
  const registered = medianTime(() => start(machine, ++restarted, 1));
  const takenOver = await timeOf(() => takeOver(machine));
  const told = await timeOf(() => tellParts(machine));
  const balanced = await timeBalancing(machine);
  if (changed === 0) throw new Error('no subscriber was told of changes');
  let pieces: Uint8Array[] = [];
  const written = await timeOf(() => {
    pieces = [...encodeMetadataStatePieces(machine.state)];
  });
  const snapshot = Buffer.concat(pieces);
  const beforeReading = usedHeap();
  let restored: MetadataState | undefined;
  const read = await timeOf(() => {
    restored = decodeMetadataState(snapshot);
  });
  const restoredHeap = (usedHeap() - beforeReading) / 2 ** 20;
  if (restored?.version !== machine.state.version) throw new Error('the snapshot has another version');
  return [
    ['memory', heap],
    ['memory after a start', restoredHeap],
    ['snapshot', snapshot.length / 2 ** 20],
    ['a topic with 100 partitions is created', created],
    ['a broker fails', fenced],
    ['a topic is created just then', fenced + created],
    ['all other leaders continue without it', continued],
    ['a client asks for one topic', asked],
    ['it comes back', registered],
    ['another controller takes over', takenOver],
    ['it looks for partitions to move', balanced],
    [`${partsOfBroker} parts of a starting broker are told`, told],
    ['a snapshot is written', written],
    ['a snapshot is read', read],
  ];
}

const requests = 2000;

/** The time of a Metadata request for one topic. */
async function timeRequests({ state }: MetadataStateMachine, topics: number): Promise<number> {
  const services = {
    store: { state },
    clusterId: 'c',
    clock: nodeClock,
    logger: silentLogger,
    config: { nodeId: 1, autoCreateTopicsEnable: false },
    authorizer: { isEnabled: false, allows: () => true, allowsAny: () => true },
    elections: { settled: () => Promise.resolve() },
    partitions: { opened: () => Promise.resolve() },
    lostBrokers: { isToldTo: () => false },
  } as unknown as BrokerServices;
  const context = { apiVersion: 12, listener: 'PLAINTEXT', advertisedAddress: { host: 'h', port: 1 } };
  const handler = metadataHandler(services);
  const ask = async (index: number): Promise<void> => {
    const request = {
      topics: [{ name: `topic-${(index * 7919) % topics}`, topicId: '00000000-0000-0000-0000-000000000000' }],
      allowAutoTopicCreation: false,
      includeClusterAuthorizedOperations: false,
      includeTopicAuthorizedOperations: false,
    };
    const response = await handler.handle(request, context as never);
    if (response?.topics[0]?.partitions.length !== partitionsOfTopic) throw new Error('the topic is missing');
  };
  const askAll = async (): Promise<void> => {
    for (let index = 0; index < requests; index++) await ask(index);
  };
  await askAll();
  return (await timeOf(askAll)) / requests;
}

/** Those that follow the partitions. */
const partsOfBroker = 12;

/** As when a broker starts: each part is told everything at first. */
function tellParts(stateMachine: MetadataStateMachine): void {
  const clock = createManualClock();
  const proposer = createLocalProposer(stateMachine);
  const store = createMetadataStore({}, { proposer, stateMachine, clock, random: nodeRandom });
  let told = 0;
  for (let part = 0; part < partsOfBroker; part++)
    store.subscribe(({ partitions }) => {
      told += partitions.length;
    });
  store.close();
  if (told === 0) throw new Error('no subscriber was told of partitions');
}

/** What a new controller does with the metadata that it has, until it waits for changes. */
async function takeOver(stateMachine: MetadataStateMachine): Promise<void> {
  const clock = createManualClock();
  const proposer = createLocalProposer(stateMachine);
  const store = createMetadataStore({}, { proposer, stateMachine, clock, random: nodeRandom });
  const status = () => ({ role: 'leader' }) as never;
  const node = {
    status,
    subscribe: () => () => {},
    readBarrier: async () => 0 as never,
    waitFor: async () => status(),
  };
  const transport = { nodeId: 1 as never, connectedPeers: () => [], subscribe: () => () => {} };
  const stop = startControllerTasks(makeBrokerConfig({ nodeId: 1 }), {
    node,
    store,
    transport,
    clock,
    logger: silentLogger,
  });
  await clock.settle();
  stop();
  store.close();
}

/** A decision of the controller about partitions that move automatically. */
async function timeBalancing(stateMachine: MetadataStateMachine): Promise<number> {
  const clock = nodeClock;
  const proposer = createLocalProposer(stateMachine);
  const store = createMetadataStore({}, { proposer, stateMachine, clock, random: nodeRandom });
  const config = { balanceEnable: false, balanceCheckIntervalSeconds: 0.01 };
  const balancer = new Balancer(
    { ...config, balanceAbsenceSeconds: 900, balanceDiskPercent: 80 },
    {
      store,
      clock,
      logger: silentLogger,
      vacated: new Set(),
      askLoad: async () => ({ usedBytes: 0, totalBytes: 1000, measuredMs: 600_000, topics: [] }),
    },
  );
  await balancer.describe();
  // Brokers get partitions after an interval.
  await delay(clock, 100);
  const time = await timeOf(async () => void (await balancer.describe()));
  balancer.stop();
  store.close();
  return time;
}

function identity(brokerId: number, life: number): { readonly brokerId: number; readonly incarnation: string } {
  return { brokerId, incarnation: `${brokerId}-${life}` };
}

function start(machine: MetadataStateMachine, brokerId: number, life: number): void {
  const endpoints = [{ listener: 'PLAINTEXT', host: `broker-${brokerId}.example`, port: 9092 }];
  const who = identity(brokerId, life);
  apply(machine, { kind: 'registerBroker', ...who, endpoints, supportedFeatures, rack: `rack-${brokerId % 3}` });
  apply(machine, { kind: 'unfenceBroker', ...who });
}

function newTopic(index: number): SingleCommand {
  const topicId = `00000000-0000-4000-8000-${String(index).padStart(12, '0')}`;
  const placement = { kind: 'automatic', partitionCount: partitionsOfTopic, replicationFactor } as const;
  return { kind: 'createTopic', name: `topic-${index}`, topicId, placement };
}

export function apply(machine: MetadataStateMachine, command: SingleCommand): void {
  const response = machine.apply(command);
  if (response.status === 'refused') throw new Error(`${command.kind}: ${response.refusal.message}`);
}
