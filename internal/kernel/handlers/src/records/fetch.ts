import {
  apis,
  batchBytes,
  batchRecordCount,
  type ErrorName,
  errorCode,
  errorName,
  type FetchRequest,
  type FetchResponseInput,
  type StoredRecords,
} from '@streambus/kafka';
import { lookupError, partitionErrorName } from '@streambus/partitions';
import {
  type FetchReader,
  type Partition,
  PartitionError,
  type PartitionFetchAnswer,
  type ReadableEnds,
  type StoredBatches,
} from '@streambus/replication';
import { assert, createTurns, isFileRange, returnMemory } from '@streambus/runtime';
import { clusterResource } from '@streambus/security';
import type { Handler, RequestContext } from '@streambus/server';
import { memoryBudgetsOf } from '@streambus/settings';
import { LeaderHints } from '../responses/leader-hints.ts';
import { noTopicId } from '../responses/topic-id.ts';
import type { BrokerServices } from '../services/services.ts';
import type { BacklogPacer } from './backlog-pacer.ts';
import { catchUpWithElections } from './catch-up.ts';
import {
  type FetchedPartition,
  type FetchPlan,
  FetchSessions,
  fixedSessionLimits,
  type PartitionRequest,
} from './fetch-sessions.ts';
import { readableEnd, type Watched, waitForRecords } from './fetch-wait.ts';
import { preferredReplica } from './preferred-replica.ts';

type Services = Pick<
  BrokerServices,
  | 'authorizer'
  | 'config'
  | 'clock'
  | 'random'
  | 'store'
  | 'elections'
  | 'isolation'
  | 'partitions'
  | 'meters'
  | 'newLeaderships'
  | 'remainingDelayMs'
  | 'stopping'
>;

type TopicInput = FetchResponseInput['responses'][number];
type PartitionInput = TopicInput['partitions'][number];

const readUncommitted = 0;
const readCommitted = 1;

/**
 * From this version on, followers serve consumers with and without a rack (KIP-392). Some clients depend on it: after a leader has moved, they repeat
 * their fetch at the old one.
 */
const readsFromFollowersSince = 11;

/**
 * Limit on a response, unless `minBytes` is larger. A response is read completely before it is sent: with 33 MB
 * responses, a consumer of 100 partitions read old records 18 % more slowly.
 */
const usualResponseBytes = 8 * 1024 * 1024;

/** The properties of the client that affect how records are read. */
interface Requester {
  /** The consumer's rack; empty if it sent none. */
  readonly rackId: string;
  readonly reader: FetchReader;
  readonly isCommitted: boolean;
  /** Whether the client's connection can send records directly from files. */
  readonly toSend: boolean;
  /** Limit on the response, unless `minBytes` is larger. */
  readonly responseBytes: number;
  mayRead(topic: string): boolean;
  /** See {@link catchUpWithElections}. It runs at most once for a request. */
  catchUp(): Promise<boolean>;
}

/** The result of reading all requested partitions once. */
interface Pass {
  readonly partitions: readonly PartitionInput[];
  /** The files of records that are not in memory. */
  readonly stored: readonly StoredBatches[];
  /** Readable partitions that may receive more records. */
  readonly readable: readonly Watched[];
  readonly sizeBytes: number;
  /** Whether to respond without waiting for records, because of an error or a redirect to another broker. */
  readonly isUrgent: boolean;
}

/**
 * Reads record batches. If fewer than `minBytes` are available, it waits for more until `maxWaitMs` has passed.
 */
export function fetchHandler(services: Services, pacer?: BacklogPacer): Handler<typeof apis.fetch> {
  const sessions = new FetchSessions(services.clock, services.random, {
    ...fixedSessionLimits,
    maxPartitions: memoryBudgetsOf(services.config).fetchSessionPartitions,
  });
  return {
    api: apis.fetch,
    async handle(request, context) {
      const plan = sessions.plan(request, context.apiVersion);
      if (typeof plan === 'string') return { errorCode: errorCode(plan), responses: [] };
      const problem = requestProblem(services, request, context);
      if (problem === undefined) return fetch(services, plan, request, context, pacer);
      const partitions = plan.partitions.map((wanted) => ({ wanted, response: emptyResponse(wanted, problem) }));
      const error = problem === 'UNKNOWN_SERVER_ERROR' ? errorCode(problem) : 0;
      return { errorCode: error, sessionId: plan.sessionId, responses: respond(partitions) };
    },
  };
}

/** The response for a client that has closed its connection: nothing more is read for it. */
const unread: FetchResponseInput = { responses: [] };

/** Returns the error that applies to the request as a whole. */
function requestProblem(
  { authorizer }: Services,
  { isolationLevel, replicaId, replicaState }: FetchRequest,
  context: RequestContext,
): ErrorName | undefined {
  if (isolationLevel !== readUncommitted && isolationLevel !== readCommitted) return 'UNKNOWN_SERVER_ERROR';
  // Brokers fetch over their own connections, so a client with a replica id is not a follower.
  if (Math.max(replicaId, replicaState.replicaId) < 0) return undefined;
  const isTrusted = authorizer.allows(context, 'clusterAction', 'cluster', clusterResource);
  return isTrusted ? 'NOT_LEADER_OR_FOLLOWER' : 'TOPIC_AUTHORIZATION_FAILED';
}

async function fetch(
  services: Services,
  plan: FetchPlan,
  request: FetchRequest,
  context: RequestContext,
  pacer: BacklogPacer | undefined,
): Promise<FetchResponseInput> {
  const { rackId } = request;
  const readsFromFollowers = context.apiVersion >= readsFromFollowersSince;
  const isCommitted = request.isolationLevel === readCommitted;
  const reader: FetchReader = { kind: 'consumer', readsFromFollowers, ...(isCommitted && { isolation: 'committed' }) };
  const mayRead = (topic: string): boolean => services.authorizer.allows(context, 'read', 'topic', topic);
  let caughtUp: Promise<boolean> | undefined;
  const catchUp = (): Promise<boolean> => (caughtUp ??= catchUpWithElections(services));
  const sinceMs = services.clock.monotonicMs();
  const paced = pacer?.admit(context.signal, request.maxWaitMs);
  const responseBytes = paced === undefined ? usualResponseBytes : Math.min(await paced, usualResponseBytes);
  const toSend = context.sendsFiles === true;
  const requester: Requester = { rackId, reader, isCommitted, toSend, responseBytes, mayRead, catchUp };
  let hurry: AbortSignal | undefined;
  for (;;) {
    // Looked up each time: after a topic is deleted, its name may belong to another topic.
    const wanted = plan.partitions.map((partition) => withTopicName(services, partition, plan.sessionId !== 0));
    const pass = await readWithin(services, request, wanted, context, requester);
    if (context.signal.aborted) {
      releaseBuffers(pass);
      return unread;
    }
    const { signal: takeover = services.stopping } = services.newLeaderships ?? {};
    const maxWaitMs = Math.min(request.maxWaitMs, services.newLeaderships?.maxWaitMs(wanted) ?? request.maxWaitMs);
    const remainingMs = sinceMs + maxWaitMs - services.clock.monotonicMs();
    const minBytes = Math.min(request.minBytes, context.quotas?.fetchableBytes() ?? request.minBytes);
    const enough = pass.isUrgent || wanted.length === 0 || pass.sizeBytes >= minBytes || remainingMs <= 0;
    if (enough || hurry?.aborted || services.stopping.aborted) {
      if (context.quotas?.fetch(pass.sizeBytes) === true) {
        releaseBuffers(pass);
        return { sessionId: plan.skip(), responses: [] };
      }
      const hints = new LeaderHints(services, context);
      const responses = await responsesOf(services, plan, { wanted, pass, isCommitted }, hints);
      if (context.signal.aborted) {
        releaseBuffers(pass);
        return unread;
      }
      pacer?.charge(context.signal, pass.readable, pass.sizeBytes);
      returnWhenSent(pass, context);
      return {
        sessionId: plan.sessionId,
        responses: respond(unresolvedLast(responses)),
        nodeEndpoints: hints.nodeEndpoints,
        isUnconfirmed: services.isolation?.isUnconfirmed === true,
      };
    }
    releaseBuffers(pass);
    hurry ??= hurrySignal(context);
    await waitForRecords(pass.readable, services.clock, remainingMs, [
      hurry,
      context.signal,
      services.stopping,
      takeover,
    ]);
    if (context.signal.aborted) return unread;
  }
}

/** Builds the responses for the partitions that were read, over as many event-loop turns as necessary. */
async function responsesOf(
  services: Services,
  plan: FetchPlan,
  read: { readonly wanted: readonly FetchedPartition[]; readonly pass: Pass; readonly isCommitted: boolean },
  hints: LeaderHints,
): Promise<readonly PartitionResult[]> {
  const responses: PartitionResult[] = [];
  const turns = createTurns(services.clock);
  for (const [index, found] of read.pass.partitions.entries()) {
    if (turns.isOver()) await turns.next();
    const partition = read.wanted[index];
    assert(partition !== undefined, 'every requested partition has a response');
    countFetched(services, partition.name, found);
    if (!plan.hasChanges(partition, found, isActedOn(found))) continue;
    const response = hints.add(partition.name, found.partitionIndex, found);
    const lacksList = read.isCommitted && response.errorCode === 0 && response.abortedTransactions === null;
    responses.push({ wanted: partition, response: lacksList ? { ...response, abortedTransactions: [] } : response });
  }
  return responses;
}

/** Frees the memory and the files of records that were sent, or will be read again. */
function releaseBuffers({ partitions, stored }: Pass): void {
  for (const { records } of partitions) {
    if (Array.isArray(records)) returnMemory(records.filter((chunk) => !isFileRange(chunk)));
  }
  releaseAll(stored);
}

function releaseAll(stored: readonly StoredBatches[]): void {
  for (const frames of stored) frames.release();
}

function returnWhenSent(pass: Pass, { onSent, signal }: RequestContext): void {
  // Unreleased memory is garbage-collected, but files would stay open, so release them on close too.
  const onClosed = (): void => releaseAll(pass.stored);
  if (pass.stored.length > 0) signal.addEventListener('abort', onClosed, { once: true });
  onSent(() => {
    signal.removeEventListener('abort', onClosed);
    releaseBuffers(pass);
  });
}

export function hurrySignal(context: RequestContext): AbortSignal {
  const controller = new AbortController();
  context.onHurry(() => controller.abort());
  return controller.signal;
}

/** Adds the topic's name, if a topic has the id. A session remembers the name, as Kafka's sessions do. */
function withTopicName({ store }: Services, partition: FetchedPartition, isInSession: boolean): FetchedPartition {
  const { topic, topicId, name } = partition;
  const known = isInSession ? name : undefined;
  partition.name = topicId === undefined ? topic : (store.state.topicNamesById.get(topicId) ?? known);
  return partition;
}

/** Whether a response makes the client act: process records, truncate, or fetch from another broker. */
function isActedOn({ records, divergingEpoch, preferredReadReplica }: PartitionInput): boolean {
  return (records?.length ?? 0) > 0 || divergingEpoch !== undefined || preferredReadReplica !== undefined;
}

/** Reads all partitions once, within the available memory. The first batch is always complete. */
async function readWithin(
  services: Services,
  request: FetchRequest,
  wanted: readonly FetchedPartition[],
  { answerMemory, quotas, signal }: RequestContext,
  requester: Requester,
): Promise<Pass> {
  const usefulBytes = Math.max(requester.responseBytes, request.minBytes);
  const allowedBytes = Math.min(request.maxBytes, services.config.fetchMaxBytes, usefulBytes);
  const maxBytes = answerMemory.reserve(Math.min(allowedBytes, quotas?.fetchableBytes() ?? allowedBytes));
  const stored: StoredBatches[] = [];
  try {
    return { ...(await readAll(services, wanted, maxBytes, requester, signal, stored)), stored };
  } catch (thrown) {
    releaseAll(stored);
    throw thrown;
  } finally {
    answerMemory.release(maxBytes);
  }
}

async function readAll(
  services: Services,
  wanted: readonly FetchedPartition[],
  maxBytes: number,
  requester: Requester,
  signal: AbortSignal,
  stored: StoredBatches[],
): Promise<Omit<Pass, 'stored'>> {
  const partitions: PartitionInput[] = [];
  const readable: Watched[] = [];
  const turns = createTurns(services.clock);
  let remainingBytes = maxBytes;
  let sizeBytes = 0;
  let isUrgent = false;
  let isRemoteLate = false;
  let topic: string | undefined;
  let isAllowed = true;
  for (const one of wanted) {
    if (turns.isOver()) await turns.next();
    if (signal.aborted) break;
    if (one.name !== undefined && one.name !== topic) {
      topic = one.name;
      isAllowed = requester.mayRead(topic);
    }
    const found = one.name === undefined || isAllowed ? find(services, one) : 'TOPIC_AUTHORIZATION_FAILED';
    if (typeof found === 'string') {
      partitions.push(emptyResponse(one, found));
      isUrgent = true;
      continue;
    }
    const preferred = preferredReplica(services, found, requester.rackId, one.request);
    if (preferred !== undefined) {
      partitions.push({ ...responseOf(one.request.partition, found), preferredReadReplica: preferred });
      isUrgent = true;
      continue;
    }
    // A request waits for a slow remote storage only once, however many of its partitions are there.
    if (isRemoteLate && isOnlyRemote(found, one.request.fetchOffset)) {
      partitions.push({ ...responseOf(one.request.partition, found), logStartOffset: found.earliestOffset });
      continue;
    }
    const seenEndOffset = readableEnd(found, requester.isCommitted);
    const result = await readOne(found, one.request, requester, remainingBytes, sizeBytes === 0);
    if (typeof result === 'string') {
      partitions.push(emptyResponse(one, result));
      isUrgent = true;
      continue;
    }
    if (result.kind === 'records' && result.stored !== undefined) stored.push(result.stored);
    partitions.push(partitionResponse(one.request.partition, result));
    if (result.kind === 'diverging') {
      isUrgent = true;
      continue;
    }
    // If the response is sent now, the client gets the records with its next request, once the remote storage has
    // delivered them.
    isRemoteLate ||= result.isLate === true;
    isUrgent ||= isRemoteLate;
    readable.push({ partition: found, seenEndOffset, isCommitted: requester.isCommitted });
    sizeBytes += awaitedBytes(result);
    remainingBytes -= result.sizeBytes;
  }
  return { partitions, readable, sizeBytes, isUrgent };
}

/** A gap does not end a long poll: kafkajs ignores empty batches, and would repeat the request without a delay. */
function awaitedBytes({ isGap, sizeBytes }: Extract<Found, { kind: 'records' }>): number {
  return isGap === true ? 0 : sizeBytes;
}

function isOnlyRemote({ earliestOffset, logStartOffset }: Partition, offset: number): boolean {
  return offset >= earliestOffset && offset < logStartOffset;
}

function find(services: Services, { name, topicId, request }: FetchedPartition): Partition | ErrorName {
  if (name === undefined) return 'UNKNOWN_TOPIC_ID';
  const topic = services.store.state.topics.get(name);
  // The name that this session reads belongs to another topic now.
  if (topic !== undefined && topicId !== undefined && topic.topicId !== topicId) return 'INCONSISTENT_TOPIC_ID';
  const lookup = services.partitions.lookup(name, request.partition);
  if (lookup.kind === 'leading') return lookup.partition;
  if (lookup.kind === 'following' && mayServeAsFollower(services, name, request, lookup.partition))
    return lookup.partition;
  return lookupError(services, lookup, name, request.partition);
}

/** A consumer that sends no leader epoch, such as kafkajs, stays with a former leader for as long as that serves it. */
function mayServeAsFollower(
  { store, config }: Services,
  topic: string,
  request: PartitionRequest,
  replica: Partition,
): boolean {
  const { topics, brokers } = store.state;
  const partition = topics.get(topic)?.partitions[request.partition];
  if (brokers.get(config.nodeId)?.demotion?.stage === 'demoted') return false;
  // Without a leader or out of sync, a consumer would mistake the end of this replica for the end of the partition.
  if (partition?.leader === undefined) return false;
  const isAtEnd = request.fetchOffset === replica.highWatermark || request.fetchOffset === replica.lastStableOffset;
  return !isAtEnd || partition.isr.includes(config.nodeId);
}

type Found = Exclude<PartitionFetchAnswer, { kind: 'refused' }>;

async function readOne(
  partition: Partition,
  request: PartitionRequest,
  { reader, toSend, catchUp }: Requester,
  remainingBytes: number,
  isFirst: boolean,
): Promise<Found | ErrorName> {
  const { currentLeaderEpoch, fetchOffset, lastFetchedEpoch } = request;
  const maxBytes = Math.min(request.partitionMaxBytes, Math.max(0, remainingBytes));
  const wanted = {
    reader,
    // Any negative number means none.
    currentLeaderEpoch: Math.max(currentLeaderEpoch, -1),
    fetchOffset,
    lastFetchedEpoch,
    maxBytes: Math.max(maxBytes, 0),
    minOneBatch: isFirst,
    toSend,
  };
  try {
    const fetched = partition.fetch(wanted);
    let response = fetched instanceof Promise ? await fetched : fetched;
    if (
      response.kind === 'refused' &&
      response.error === 'OFFSET_OUT_OF_RANGE' &&
      fetchOffset > response.highWatermark
    ) {
      if (!(await catchUp())) return 'NOT_LEADER_OR_FOLLOWER';
      response = await partition.fetch(wanted);
    }
    if (response.kind === 'refused') return response.error;
    return response;
  } catch (thrown) {
    if (!(thrown instanceof PartitionError)) throw thrown;
    return partitionErrorName(thrown);
  }
}

function partitionResponse(partitionIndex: number, found: Found): PartitionInput {
  const response = responseOf(partitionIndex, found);
  if (found.kind === 'records') {
    const records = found.stored === undefined ? found.chunks : [found.stored];
    return { ...response, records, abortedTransactions: found.abortedTransactions ?? null };
  }
  const { epoch, endOffset } = found;
  return { ...response, divergingEpoch: { epoch, endOffset } };
}

/** A response without records. */
function responseOf(
  partitionIndex: number,
  { highWatermark, lastStableOffset, logStartOffset }: ReadableEnds,
): PartitionInput {
  const ends = { highWatermark, lastStableOffset, logStartOffset };
  return { partitionIndex, errorCode: errorCode('NONE'), ...ends, abortedTransactions: null, records: [] };
}

/** Errors that Kafka finds before it looks a partition up; `abortedTransactions` is then empty and not null. */
const unresolved: readonly ErrorName[] = [
  'UNKNOWN_TOPIC_ID',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'TOPIC_AUTHORIZATION_FAILED',
  'UNKNOWN_SERVER_ERROR',
];

function emptyResponse({ request }: FetchedPartition, error: ErrorName): PartitionInput {
  const abortedTransactions = unresolved.includes(error) ? [] : null;
  const nothing = { highWatermark: -1, logStartOffset: -1, abortedTransactions, records: [] };
  return { partitionIndex: request.partition, errorCode: errorCode(error), ...nothing };
}

interface PartitionResult {
  readonly wanted: FetchedPartition;
  readonly response: PartitionInput;
}

/** Sorts partitions in Kafka's order. */
function unresolvedLast(responses: readonly PartitionResult[]): readonly PartitionResult[] {
  const isUnresolved = ({ response }: PartitionResult): boolean => unresolved.includes(errorName(response.errorCode));
  if (!responses.some(isUnresolved)) return responses;
  return [...responses.filter((result) => !isUnresolved(result)), ...responses.filter(isUnresolved)];
}

/** Groups adjacent partitions by topic. */
function respond(partitions: readonly PartitionResult[]): TopicInput[] {
  const responses: { topic: string; topicId: string; partitions: PartitionInput[] }[] = [];
  for (const { wanted, response } of partitions) {
    const { topic, topicId = noTopicId } = wanted;
    const last = responses.at(-1);
    if (last?.topic === topic && last.topicId === topicId) last.partitions.push(response);
    else responses.push({ topic, topicId, partitions: [response] });
  }
  return responses;
}

function countFetched({ meters }: Services, topic: string | undefined, { records }: PartitionInput): void {
  if (topic === undefined || !Array.isArray(records) || records.length === 0) return;
  const meter = meters.of(topic);
  const chunks: readonly (Uint8Array | StoredRecords)[] = records;
  for (const chunk of chunks) {
    meter.fetchedBytes.add(chunk.length);
    if (isFileRange(chunk)) {
      meter.fetchedRecords.add(chunk.recordCount);
      continue;
    }
    for (let at = 0; at < chunk.length; at += batchBytes(chunk, at)) {
      meter.fetchedRecords.add(batchRecordCount(chunk, at));
    }
  }
}
