import {
  apis,
  type ErrorName,
  errorCode,
  errorName,
  type ProduceRequest,
  type ProduceResponseInput,
} from '@streambus/kafka';
import { partitionErrorName } from '@streambus/partitions';
import { type AppendResult, type InspectedBatch, type Partition, PartitionError } from '@streambus/replication';
import { fallbackTo, returnMemory } from '@streambus/runtime';
import type { Handler, RequestContext } from '@streambus/server';
import { transactionsRefusal } from '../cluster/features.ts';
import { LeaderHints } from '../responses/leader-hints.ts';
import type { BrokerServices } from '../services/services.ts';
import { type AppendAttempt, appendInOrder } from './append-in-order.ts';
import { AppendOrder } from './append-order.ts';
import { confirmTransaction, type TransactionalWrite, transactionalWrite } from './confirm-transaction.ts';
import { IgnoredDelays } from './ignored-delays.ts';
import { type Inspection, inspectBatches } from './inspect-batches.ts';
import type { ProduceHooks } from './produce-hooks.ts';

type Services = Pick<
  BrokerServices,
  'authorizer' | 'config' | 'clock' | 'store' | 'elections' | 'partitions' | 'meters' | 'transactionVerifier' | 'logger'
> & { readonly hooks: ProduceHooks };

type PartitionInput = ProduceResponseInput['responses'][number]['partitionResponses'][number];

/** From this version on, clients name topics by id. */
const firstVersionWithIds = 13;

/** See {@link refuseNothing}. */
const lastVersionOfKafkajs = 7;

type Answer = ProduceResponseInput | undefined;

/** The response for one partition, and the condition for sending it. */
interface Appended extends AppendAttempt {
  answer: PartitionInput;
  /** Cleared when the response no longer waits for it. */
  whenSafe?: Promise<void> | undefined;
  /** Resolves when the records are stored here, if other replicas must store them too. */
  whenStored?(): Promise<void>;
}

/**
 * Appends record batches. They are checked in parallel and appended in the order of the requests; the responses wait for the disk together.
 *
 * With `acks` 0 there is no response. The client learns of an error because its connection is closed, as with Kafka.
 */
export function produceHandler(services: Services): Handler<typeof apis.produce> {
  const order = new AppendOrder();
  const ignoredDelays = new IgnoredDelays(services);
  return {
    api: apis.produce,
    pipelined: true,
    handle(received, context) {
      const request = context.apiVersion >= firstVersionWithIds ? withNames(services, received) : received;
      const write = transactionalWrite(request);
      const refusal = refuse(services, request, write, context);
      if (refusal !== undefined) return request.acks === 0 ? endIfFailed(context, refusal) : refusal;
      const batches = inspectBatches(services, request, context);
      const inspections =
        write === undefined ? batches : confirmTransaction(services, request, write, context, batches);
      const answer = (appended: readonly Appended[]): Answer | Promise<Answer> => {
        returnRecords(request);
        if (request.acks !== 0) return acknowledge(services, context, request, appended);
        endIfFailed(context, respond(services, context, request, appended));
        return whenReadable(context, appended);
      };
      const parts = { clock: services.clock, connection: context.signal };
      const appendAll = (inspected: readonly Inspection[]): readonly Appended[] | Promise<readonly Appended[]> =>
        appendInOrder(inspected, (one) => append(services, request, one, ignoredDelays), parts);
      return order.run(context.signal, inspections, appendAll, answer);
    },
  };
}

/** Frees the memory of the request: the logs have copies of its records. */
function returnRecords({ topicData }: ProduceRequest): void {
  for (const { partitionData } of topicData) {
    for (const { records } of partitionData) if (records !== null) returnMemory([records]);
  }
}

/** Adds the names of topics that are given by id; without any partition if an id is unknown. */
function withNames({ store }: Services, request: ProduceRequest): ProduceRequest {
  const { topicNamesById } = store.state;
  const topicData = request.topicData.map((topic) => ({ ...topic, name: topicNamesById.get(topic.topicId) ?? '' }));
  return { ...request, topicData };
}

/** The response to a request that is invalid as a whole. */
function refuse(
  services: Services,
  request: ProduceRequest,
  write: TransactionalWrite | undefined,
  context: RequestContext,
): ProduceResponseInput | undefined {
  if (write !== undefined || request.transactionalId !== null) {
    const error = transactionError(services, request, write, context);
    if (error !== undefined) return refuseAll(request, () => error);
  }
  if (request.acks < -1 || request.acks > 1) {
    const mayWrite = (topic: string): boolean => services.authorizer.allows(context, 'write', 'topic', topic);
    return refuseAll(request, (name) => (mayWrite(name) ? 'INVALID_REQUIRED_ACKS' : 'TOPIC_AUTHORIZATION_FAILED'));
  }
  if (write?.hasOtherProducers === true) return refuseAll(request, () => 'INVALID_PRODUCER_ID_MAPPING');
  return request.topicData.length === 0 && context.apiVersion <= lastVersionOfKafkajs ? refuseNothing() : undefined;
}

/** A request may have a transactional id without any transactional batch. It needs no permission then, as in Kafka. */
function transactionError(
  { authorizer, store }: Services,
  { transactionalId }: ProduceRequest,
  write: TransactionalWrite | undefined,
  context: RequestContext,
): ErrorName | undefined {
  const isAllowed =
    write === undefined ||
    (transactionalId !== null && authorizer.allows(context, 'write', 'transactionalId', transactionalId));
  const refusal = isAllowed ? transactionsRefusal(store.state) : 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED';
  // Not all producers retry a coordinator error of Produce, so Kafka reports it as a lack of replicas.
  return refusal === 'COORDINATOR_NOT_AVAILABLE' ? 'NOT_ENOUGH_REPLICAS' : refusal;
}

/** Closes the connection if a partition has an error: there is no response that could report it. */
function endIfFailed(context: RequestContext, { responses }: ProduceResponseInput): undefined {
  for (const { name, partitionResponses } of responses) {
    for (const { index, errorCode: code, errorMessage } of partitionResponses) {
      if (code === 0) continue;
      const reason = errorMessage === null || errorMessage === undefined ? '' : `: ${errorMessage}`;
      context.failUnanswered(errorName(code), `Produce with acks=0 to ${name}-${index}${reason}`);
      return undefined;
    }
  }
  return undefined;
}

/**
 * With `acks` 0 the client continues at once. The next request of another API starts after this one, so that it finds
 * the records, as with Kafka. An error that has occurred by then also closes the connection.
 */
async function whenReadable(context: RequestContext, appended: readonly Appended[]): Promise<undefined> {
  try {
    await Promise.all(appended.map(({ whenSafe }) => whenSafe));
  } catch (thrown) {
    if (!(thrown instanceof PartitionError)) throw thrown;
    context.failUnanswered(partitionErrorName(thrown), `Produce with acks=0: ${thrown.message}`);
  }
  return undefined;
}

function append(
  services: Services,
  { acks }: ProduceRequest,
  inspection: Inspection,
  ignoredDelays: IgnoredDelays,
): Appended {
  const { topic, index } = inspection;
  if (inspection.kind === 'failed') return failed(index, inspection.error, inspection.message);
  const { partition, batch, guard, replacement } = inspection;
  const requested = acks === -1 ? 'all' : 'leader';
  const options = guard === undefined ? ({ acks: requested } as const) : ({ acks: requested, guard } as const);
  const result = partition.append(batch, replacement === undefined ? options : { ...options, ...replacement.around });
  if (result.kind === 'refused') return refused(index, partition, result, batch);
  if (result.kind === 'appended' && batch.kind === 'checked') {
    const meter = services.meters.of(topic);
    meter.producedRecords.add(result.recordCount);
    meter.producedBytes.add(batch.bytes.length);
    if (batch.hasDelayHeaders) ignoredDelays.note(topic);
  }
  const answer = stored(index, partition, result);
  const { endOffset } = result;
  if (result.kind === 'appended') replacement?.onAppended(result.firstOffset);
  if (acks !== -1) return { answer, whenSafe: partition.whenStored(endOffset) };
  const whenStored = (): Promise<void> => partition.whenStored(endOffset);
  const whenReplicated = partition.whenAcknowledged(endOffset);
  if (replacement === undefined) return { answer, whenSafe: whenReplicated, whenStored };
  const whenKept = async (): Promise<void> => {
    await whenReplicated;
    const firstOffset = await replacement.beforeAcknowledge(endOffset);
    if (firstOffset !== undefined) appended.answer = { ...answer, baseOffset: firstOffset };
    const duplicateRecords = replacement.duplicatesAt?.(result.firstOffset) ?? [];
    if (duplicateRecords.length > 0) appended.answer = { ...appended.answer, duplicateRecords };
  };
  const appended: Appended = { answer, whenSafe: whenKept(), whenStored };
  return appended;
}

/** Errors that Kafka finds while reading the records. Only for these does its response include the log start offset. */
const errorsOfRecords: readonly ErrorName[] = [
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_TXN_STATE',
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'UNKNOWN_SERVER_ERROR',
];

function refused(
  index: number,
  partition: Partition,
  { code, message, recordErrors = [], whenRoom }: Extract<AppendResult, { kind: 'refused' }>,
  batch: InspectedBatch,
): Appended {
  const isMalformed = batch.kind === 'refused' && batch.isMalformed === true;
  // Kafka finds a fenced transaction before it reads the records.
  const isFenced = code === 'INVALID_PRODUCER_EPOCH' && batch.kind === 'checked' && batch.isTransactional;
  const isOfRecords = errorsOfRecords.includes(code) && !isMalformed && !isFenced;
  return {
    whenRoom,
    answer: {
      ...failed(index, code, message).answer,
      logStartOffset: isOfRecords ? partition.earliestOffset : -1,
      recordErrors: recordErrors.map((record) => ({
        batchIndex: record.index,
        batchIndexErrorMessage: record.message,
      })),
    },
  };
}

function stored(
  index: number,
  partition: Partition,
  result: Exclude<AppendResult, { kind: 'refused' }>,
): PartitionInput {
  return {
    index,
    errorCode: errorCode('NONE'),
    baseOffset: result.firstOffset,
    logAppendTimeMs: result.logAppendTimeMs,
    logStartOffset: partition.earliestOffset,
  };
}

function failed(index: number, error: ErrorName, errorMessage: string | null): Appended {
  return { answer: { index, errorCode: errorCode(error), baseOffset: -1, errorMessage } };
}

/**
 * Waits until the records are replicated as requested. As in Kafka, the client's timeout is for the other replicas: it starts when the records are stored
 * here, and there is none with `acks` 1. After the timeout the client receives an error, although the records may still be replicated.
 */
function acknowledge(
  services: Services,
  context: RequestContext,
  request: ProduceRequest,
  appended: readonly Appended[],
): ProduceResponseInput | Promise<ProduceResponseInput> {
  let waiting = 0;
  for (const { whenSafe } of appended) if (whenSafe !== undefined) waiting++;
  if (waiting === 0) return respond(services, context, request, appended);
  const { promise, resolve, reject } = Promise.withResolvers<ProduceResponseInput>();
  const settle = (one: Appended, error?: ErrorName, message = ''): void => {
    if (one.whenSafe === undefined) return;
    one.whenSafe = undefined;
    if (error !== undefined) one.answer = failed(one.answer.index, error, message).answer;
    if (--waiting > 0) return;
    timer.cancel();
    resolve(respond(services, context, request, appended));
  };
  const timer = services.clock.setTimer(Math.max(request.timeoutMs, 0), () => {
    const message = 'not all in-sync replicas have the records yet; they may still be replicated';
    // With a single replica, the wait ends in the turn that stores the records. If that fails, `whenSafe` rejects.
    for (const one of appended.filter(({ whenSafe }) => whenSafe !== undefined)) {
      const expire = (): void => settle(one, 'REQUEST_TIMED_OUT', message);
      one.whenStored?.().then(() => services.clock.nextTurn(expire), fallbackTo(undefined));
    }
  });
  for (const one of appended) {
    one.whenSafe?.then(
      () => settle(one),
      (thrown: unknown) => {
        if (thrown instanceof PartitionError) return settle(one, partitionErrorName(thrown), thrown.message);
        reject(thrown);
        settle(one);
      },
    );
  }
  return promise;
}

/** @param appended - one for each partition, in the order of the request */
function respond(
  services: Services,
  context: RequestContext,
  { topicData }: ProduceRequest,
  appended: readonly Appended[],
): ProduceResponseInput {
  const hints = new LeaderHints(services, context);
  let at = 0;
  const responses = topicData.map(({ name, topicId, partitionData }) => {
    const isUnknownId = name === '' && context.apiVersion >= firstVersionWithIds;
    const partitionResponses = partitionData.map(({ index }) => {
      const { answer } = appended[at++] as Appended;
      return isUnknownId ? failed(index, 'UNKNOWN_TOPIC_ID', null).answer : hints.add(name, index, answer);
    });
    return { name, topicId, partitionResponses };
  });
  return { responses, nodeEndpoints: hints.nodeEndpoints };
}

function refuseAll(request: ProduceRequest, errorOf: (topic: string) => ErrorName): ProduceResponseInput {
  return {
    responses: request.topicData.map(({ name, topicId, partitionData }) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index }) => failed(index, errorOf(name), null).answer),
    })),
  };
}

/**
 * The response to a request without topics, which Kafka accepts.
 *
 * kafkajs 2.2.4 sends one instead of an application's records when it has mixed up two brokers (its `brokerPool.js` assigns the id of another broker whose
 * connection closes while metadata is in flight), and would report success to the application. Produce has no error but those of partitions, so the
 * response names a partition that cannot exist; the client then looks up the leader again.
 */
function refuseNothing(): ProduceResponseInput {
  const { answer } = failed(-1, 'NOT_LEADER_OR_FOLLOWER', 'the request names no topic');
  return { responses: [{ name: '', partitionResponses: [answer] }] };
}
