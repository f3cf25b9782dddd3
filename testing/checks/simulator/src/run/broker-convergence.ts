import type { MetadataState } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { assert, toError } from '@streambus/runtime';
import type { Cluster } from '../cluster/cluster.ts';
import type { Life } from '../cluster/life.ts';
import { type ReplicaContents, Violation } from '../invariants/invariant.ts';
import { endOffsetOf, recordsIn } from '../records/seen-records.ts';
import type { Configuration } from '../setup/configuration.ts';
import type { Trace } from '../setup/trace.ts';
import type { KafkaWorkload } from '../workload/kafka-workload.ts';
import type { World } from '../world/world.ts';
import { auditShareGroups } from './audit-share-groups.ts';
import type { Checker } from './checker.ts';
import type { Operator } from './operator.ts';

/** What is to converge. */
export interface BrokerConvergenceParts {
  readonly world: World;
  readonly cluster: Pick<Cluster, 'lives' | 'members'>;
  readonly workload: KafkaWorkload;
  readonly configuration: Configuration;
  readonly checker: Checker;
  readonly trace: Trace;
  readonly operator: Pick<Operator, 'electUnclean'>;
}

const name = 'Liveness of Brokers';
const lookEveryUs = 20_000;
const settlesAfterUs = 3_000_000;
const serviceLimitUs = 2_000_000;
const auditLimitUs = 10_000_000;

/** A broker can still be demoted for delays of this age, so an earlier calm is not yet convergence. */
const delaysCountForUs = 2_000_000;

/** Within this time after a demotion ends, a broker that has waited for its turn is demoted, also by a new controller. */
const nextDemotionWithinUs = 1_000_000;

/** Damage that was not found earlier shows when everything is read in the end, and is healed within this time. */
const repairLimitUs = 20_000_000;
const readAgainAfterUs = 250_000;

/** All records have become due until then, and reached their topics. */
const deliveredWithinUs = 8_000_000;

/**
 * Waits until all brokers are active, every partition has a leader and all of its replicas in sync, and no client waits for anything; then holds all replicas
 * against each other and against what clients were told.
 *
 * @returns the virtual milliseconds that it took to converge
 * @throws Violation when it takes too long
 */
export async function awaitBrokerConvergence(parts: BrokerConvergenceParts): Promise<number> {
  const { world, configuration, trace } = parts;
  const beganUs = world.nowUs;
  await world.run(delaysCountForUs);
  const isQuick = await runUntilConverged(parts, beganUs + electionsTakeUs(configuration));
  const limitMs = convergenceLimitMs(configuration) + wayBackMs(parts.checker);
  const converged = isQuick || (await helpOffline(parts, beganUs + limitMs * 1000));
  if (!converged) throw new Violation(name, `${limitMs} ms after it was healed ${whyNotConverged(parts)}`);
  const tookMs = (world.nowUs - beganUs) / 1000;
  trace.line('run', `has converged after ${tookMs} ms`);
  // Neither lost disks nor transactions concern it, and it takes as long as all the rest.
  if (configuration.focus === 'everything') await demandQuiet(parts);
  await demandService(parts);
  // While brokers deliver records that are due, some replica is always behind.
  if (configuration.brokers.delays !== undefined) await world.run(deliveredWithinUs);
  // The followers hear of the new high watermark with their next fetch.
  await demandAgreement(parts);
  if (configuration.brokers.transactions !== undefined) await auditTransactions(parts);
  if (configuration.brokers.groups !== undefined) await readShareStates(parts);
  await compareReplicas(parts);
  // Leaderships may be given back at any time.
  await demandAgreement(parts);
  return tookMs;
}

/** Only one machine is demoted at a time, so the cluster looks healthy for a moment between two demotions. */
async function runUntilConverged(parts: BrokerConvergenceParts, limitUs: number): Promise<boolean> {
  const { figures } = parts.checker.brokers;
  let endedDemotions = 0;
  for (let untilUs = limitUs; await runUntilHealthy(parts, untilUs); untilUs += nextDemotionWithinUs) {
    if (figures.demotions === endedDemotions) return true;
    endedDemotions = figures.demotions;
    await parts.world.run(nextDemotionWithinUs);
  }
  return false;
}

function runUntilHealthy(parts: BrokerConvergenceParts, limitUs: number): Promise<boolean> {
  const { world } = parts;
  let nextLookUs = 0;
  return world.runUntil(() => {
    if (world.nowUs < nextLookUs) return false;
    nextLookUs = world.nowUs + lookEveryUs;
    return whyNotConverged(parts) === undefined;
  }, limitUs);
}

/** After this time every partition has a leader that can have one. */
function electionsTakeUs({ brokers }: Configuration): number {
  return 1000 * (3000 + 3 * (brokers.config.brokerSessionTimeoutMs ?? 3000));
}

/** Partitions without a whole replica wait for a person. No others do. */
async function helpOffline(parts: BrokerConvergenceParts, limitUs: number): Promise<boolean> {
  const { checker, operator } = parts;
  const { needlesslyOffline } = checker.replicas;
  const [label] = needlesslyOffline;
  if (label !== undefined) {
    throw new Violation(
      name,
      `there is no leader of ${label}, though brokers ${checker.replicas.of(label)} have everything`,
    );
  }
  operator.electUnclean();
  return await runUntilConverged(parts, limitUs);
}

/** What may have to run into its timeout once or twice, one after the other. */
function convergenceLimitMs({ brokers }: Configuration): number {
  const { brokerSessionTimeoutMs = 3000, replicaLagTimeMaxMs = 30_000 } = brokers.config;
  return 10_000 + 3 * brokerSessionTimeoutMs + 2 * replicaLagTimeMaxMs + 5 * brokers.clients.requestTimeoutMs;
}

/** A demoted broker waits before each of its two steps back: for five seconds, doubled with each further point. */
function wayBackMs({ brokers: { demotionStage, figures, mostFencings } }: Checker): number {
  return demotionStage === undefined
    ? 0
    : 2 * Math.min(600_000, 5000 * 2 ** (figures.demotions + Math.min(5, mostFencings) - 1));
}

function whyNotConverged({ cluster, workload }: BrokerConvergenceParts): string | undefined {
  const { lives, members } = cluster;
  if (lives.length < members.length) return `of ${members.length} brokers only ${lives.length} are ready`;
  const states = lives.map((life) => servicesOf(life).store.state);
  const [first] = states;
  assert(first !== undefined, 'there are brokers');
  for (const [at, { version }] of states.entries()) {
    if (version !== first.version) return `broker ${at + 1} has version ${version}, broker 1 ${first.version}`;
  }
  const { waiting, failure } = workload;
  if (failure !== undefined) return `a client has ended with an error: ${failure.message}`;
  return (
    whyNotHealthy(first) ?? (waiting.length === 0 ? undefined : `clients still wait: ${waiting}`) ?? whyNotAtEnd(lives)
  );
}

function whyNotHealthy({ brokers, topics }: MetadataState): string | undefined {
  for (const { brokerId, status, demotion } of brokers.values()) {
    if (status !== 'active') return `broker ${brokerId} is ${status}`;
    if (demotion !== undefined) return `broker ${brokerId} is ${demotion.stage}`;
  }
  for (const { name: topic, partitions } of topics.values()) {
    for (const [index, { leader, replicas, isr, addingReplicas, removingReplicas }] of partitions.entries()) {
      if (leader === undefined) return `there is no leader of ${topic}-${index}`;
      if (addingReplicas.length + removingReplicas.length > 0) return `${topic}-${index} is still on its way`;
      if (isr.length < replicas.length) return `of ${replicas} only ${isr} are in sync in ${topic}-${index}`;
    }
  }
  return undefined;
}

function whyNotAtEnd(lives: readonly Life[]): string | undefined {
  for (const life of lives) {
    for (const open of servicesOf(life).partitions.open()) {
      const { topic, partition, lastStableOffset, highWatermark, logEndOffset } = open;
      const where = `broker ${life.watch.id} knows ${highWatermark} of ${logEndOffset} in ${topic}-${partition}`;
      if (highWatermark !== logEndOffset) return `${where} as replicated`;
      if (lastStableOffset !== highWatermark) return `${where}, and a transaction is open from ${lastStableOffset} on`;
    }
  }
  return undefined;
}

function servicesOf({ subject }: Life) {
  assert(subject.type === 'brokers' && subject.services !== undefined, 'a broker that is ready has its services');
  return subject.services;
}

/** Leaderships may still be given back; then nothing is left to decide. */
async function demandQuiet({ world, cluster }: BrokerConvergenceParts): Promise<void> {
  const version = (): number => Math.max(...cluster.lives.map((life) => servicesOf(life).store.state.version));
  await world.run(settlesAfterUs);
  const before = version();
  await world.run(settlesAfterUs);
  const changes = version() - before;
  if (changes > 0) throw new Violation(name, `${changes} changes of the metadata where nothing happens any more`);
}

/** Every partition takes a record at once. */
async function demandService(parts: BrokerConvergenceParts): Promise<void> {
  const { world, workload } = parts;
  let refusals: readonly string[] | undefined;
  workload.demandService().then((found) => {
    refusals = found;
  });
  await world.runUntil(() => refusals !== undefined, world.nowUs + serviceLimitUs);
  const [refusal] = refusals ?? ['records are not acknowledged'];
  if (refusal !== undefined) throw new Violation(name, `in a healthy cluster ${refusal}`);
}

/** All brokers get to know what one of them has just been told. */
async function demandAgreement(parts: BrokerConvergenceParts): Promise<void> {
  const { world } = parts;
  await world.runUntil(() => whyNotConverged(parts) === undefined, world.nowUs + serviceLimitUs);
  const why = whyNotConverged(parts);
  if (why !== undefined) throw new Violation(name, `in a healthy cluster that nothing happens to ${why}`);
}

/** Consumers can read everything that was committed, from every replica. */
async function auditTransactions({ world, workload }: BrokerConvergenceParts): Promise<void> {
  let isDone = false;
  workload.auditTransactions().then(() => {
    isDone = true;
  });
  await world.runUntil(() => isDone, world.nowUs + auditLimitUs);
  if (!isDone) throw new Violation(name, 'in a healthy cluster something that was committed cannot be read');
}

async function readShareStates({ world, cluster, checker }: BrokerConvergenceParts): Promise<void> {
  const limitUs = world.nowUs + auditLimitUs;
  const [life] = cluster.lives;
  assert(life !== undefined, 'there are brokers');
  // A read fails while a leadership is given back.
  for (;;) {
    let outcome: string | undefined;
    void auditShareGroups(servicesOf(life), checker.brokers)
      .then(() => 'read', String)
      .then((result) => {
        outcome = result;
      });
    await world.runUntil(() => outcome !== undefined, limitUs);
    if (outcome === 'read') return;
    if (world.nowUs >= limitUs) throw new Violation(name, `the state of a share group cannot be read: ${outcome}`);
    await world.run(readAgainAfterUs);
  }
}

async function compareReplicas(parts: BrokerConvergenceParts): Promise<void> {
  const { world, checker } = parts;
  const limitUs = world.nowUs + repairLimitUs;
  let found = await readReplicas(parts);
  while (found instanceof Error || (isWritten(found) && world.nowUs < limitUs)) {
    if (found instanceof Error && world.nowUs >= limitUs)
      throw new Violation(name, `a replica is damaged and stays so: ${found.message}`);
    await world.run(readAgainAfterUs);
    found = whyNotConverged(parts) === undefined ? await readReplicas(parts) : found;
  }
  for (const ofOne of found.values()) checker.brokers.onReplicas(ofOne);
}

/** Coordinators store that a transaction is complete a little later, and followers hear of the high watermark after that. */
function isWritten(found: ReadonlyMap<string, readonly ReplicaContents[]>): boolean {
  return [...found.values()].some((replicas) =>
    replicas.some(({ highWatermark, logEndOffset }) => highWatermark !== logEndOffset),
  );
}

/** @returns by partition; or why one of them cannot be read */
async function readReplicas({
  world,
  cluster,
}: BrokerConvergenceParts): Promise<Map<string, ReplicaContents[]> | Error> {
  const replicas = new Map<string, ReplicaContents[]>();
  const reads = cluster.lives.flatMap((life) => {
    return [...servicesOf(life).partitions.open()].map(async (partition) => {
      const contents = await contentsOf(life, partition);
      const known = replicas.get(contents.partition) ?? [];
      replicas.set(contents.partition, known);
      known.push(contents);
    });
  });
  let result: typeof replicas | Error | undefined;
  Promise.all(reads).then(
    () => {
      result = replicas;
    },
    (thrown) => {
      result = toError(thrown);
    },
  );
  await world.runUntil(() => result !== undefined, world.nowUs + 60_000_000);
  if (result === undefined) throw new Violation(name, 'partitions cannot be read in a healthy cluster');
  return result;
}

const readBytes = 1_000_000;

async function contentsOf({ watch }: Life, partition: Partition): Promise<ReplicaContents> {
  const { topic, partition: index, highWatermark, logEndOffset, leaderEpoch } = partition;
  const chunks: Uint8Array[] = [];
  for (let fromOffset = partition.logStartOffset; fromOffset < highWatermark;) {
    const read = await partition.read({ fromOffset, maxBytes: readBytes, minOneBatch: true });
    const bytes = Buffer.concat(read.chunks);
    chunks.push(bytes);
    fromOffset = endOffsetOf(bytes, Number.POSITIVE_INFINITY);
  }
  const bytes = Buffer.concat(chunks);
  return {
    partition: `${topic}-${index}`,
    broker: watch.id,
    isLeader: leaderEpoch >= 0,
    highWatermark,
    logEndOffset,
    bytes,
    records: [...recordsIn(bytes)],
  };
}
