import { describeKnownBrokers, manageMirrors, mirrorActions } from '@streambus/broker-api';
import { type Api, apis, KafkaError, type RequestInputOf, type ResponseOf, versionsOf } from '@streambus/kafka';
import { delay, type Network, rethrowProgrammingError, toError } from '@streambus/runtime';
import { createNodeNetwork, nodeClock } from '@streambus/runtime/node';
import { CliError } from '../base/errors.ts';
import { describeError } from './client-error.ts';
import type { ClientConnection } from './connection.ts';
import { errorNameOf } from './error-name.ts';
import { type Exchange, exchange } from './exchange.ts';
import { requireBroker } from './first-contact.ts';
import { describeMissingRight, type NeededRight, userOf } from './missing-right.ts';

/** The error of a response as a whole. */
interface Answer {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}

/** Calls one API of a broker. @param version - default: the highest one */
export interface CallBroker {
  <A extends Api>(api: A, request: RequestInputOf<A>, version?: number): Promise<ResponseOf<A>>;
  /** The user of the connection, for messages. Undefined: it is not known. */
  readonly user?: string | undefined;
}

/** The APIs that need Describe on the cluster instead of Alter. */
const describing: ReadonlySet<string> = new Set([
  ...['DescribeAcls', 'DescribeBackup', 'DescribeBalance', 'DescribeKnownBrokers', 'DescribeLogDirs'],
  ...['DescribeQuorum', 'DescribeReplicas', 'DescribeUserScramCredentials', 'ListGroups'],
  'ListPartitionReassignments',
]);
const describingConfigs: ReadonlySet<string> = new Set(['DescribeClientQuotas', 'ListConfigResources']);
const alteringConfigs: ReadonlySet<string> = new Set(['AlterClientQuotas', 'IncrementalAlterConfigs']);

/** The permission that was missing when a request is refused as a whole. */
function clusterRight({ name }: Api, request: object): NeededRight {
  const actions: readonly unknown[] = name === manageMirrors.name ? [mirrorActions.indexOf('list')] : ['describe'];
  const isDescribing = describing.has(name) || ('action' in request && actions.includes(request.action));
  if (describingConfigs.has(name)) return { operation: 'describeConfigs', type: 'cluster' };
  if (alteringConfigs.has(name)) return { operation: 'alterConfigs', type: 'cluster' };
  return { operation: isDescribing ? 'describe' : 'alter', type: 'cluster' };
}

/** Errors while the controller or a coordinator changes, or a transaction ends. */
const retriable = [
  'NOT_CONTROLLER',
  'REQUEST_TIMED_OUT',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'CONCURRENT_TRANSACTIONS',
];
const patienceMs = 15_000;
const retryAfterMs = 300;
/** Longer than nearly every call takes. */
const slowAfterMs = 2000;

/**
 * Sends requests for which the Kafka client library has no method. The first address that responds is used.
 *
 * @throws CliError with the message of the broker
 */
export function createBrokerCalls(connection: ClientConnection, what: string): CallBroker {
  const network = createNodeNetwork();
  let reached: Promise<ClientConnection> | undefined;
  const callBroker: CallBroker = async (api, request, version = versionsOf(api).maxServedVersion) => {
    reached ??= requireBroker(connection, what);
    const open = await reached;
    const ended = new AbortController();
    try {
      const answer = callPatiently(network, open, { api, version, request }, what);
      return await Promise.race([answer, rejectWithoutController(network, open, what, ended.signal)]);
    } finally {
      ended.abort();
    }
  };
  return Object.assign(callBroker, { user: userOf(connection) });
}

async function callPatiently<A extends Api>(
  network: Network,
  connection: ClientConnection,
  call: Exchange<A>,
  what: string,
): Promise<ResponseOf<A>> {
  for (const endMs = nodeClock.monotonicMs() + patienceMs; ; await delay(nodeClock, retryAfterMs)) {
    const answer = await callAny(network, connection, call, what);
    const { errorCode = 0, errorMessage } = answer as unknown as Partial<Answer>;
    if (errorCode === 0) return answer;
    const name = errorNameOf(errorCode);
    if (retriable.includes(name) && nodeClock.monotonicMs() < endMs) continue;
    // Apache Kafka's message of such an error describes the request in Java's words.
    const isDenied = name.endsWith('_AUTHORIZATION_FAILED');
    const reason = isDenied ? describeDenial(name, connection, call) : (errorMessage ?? name);
    throw new CliError('CLI_FAILED', `${what}: ${reason}`);
  }
}

function describeDenial(name: string, connection: ClientConnection, { api, request }: Exchange<Api>): string {
  if (name !== 'CLUSTER_AUTHORIZATION_FAILED') return describeError(name);
  return describeMissingRight(name, userOf(connection), clusterRight(api, request));
}

/**
 * Rejects when a call takes long because no controller is elected: the broker would only say so after its time limit. Otherwise never settles.
 *
 * @param ended - aborted when the call has ended
 */
async function rejectWithoutController(
  network: Network,
  connection: ClientConnection,
  what: string,
  ended: AbortSignal,
): Promise<never> {
  for (;;) {
    await delay(nodeClock, slowAfterMs);
    if (ended.aborted) break;
    const waitsFor = await findMissingController(network, connection);
    if (waitsFor === undefined) break;
    if (waitsFor !== '') throw new CliError('CLI_FAILED', `${what}: ${describeMissingController(waitsFor)}`);
  }
  return new Promise(() => {});
}

/** Returns why no controller is elected; empty if there is one. Undefined: no broker tells. */
export async function findMissingController(
  network: Network,
  connection: ClientConnection,
): Promise<string | undefined> {
  for (const address of connection.bootstrapBrokers) {
    try {
      const call = { api: describeKnownBrokers, version: 0, request: {} };
      const { errorCode, waitsFor } = await exchange(network, address, connection, call);
      return errorCode === 0 ? waitsFor : undefined;
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      // The next one may run.
    }
  }
  return undefined;
}

/** @param waitsFor - the broker's reason; empty: it has none yet */
export function describeMissingController(waitsFor: string): string {
  const reason = waitsFor === '' ? '' : `; the cluster ${waitsFor}`;
  return `no controller is elected, so topics, settings and leaders cannot change${reason}`;
}

/** Kafka's keys are below. */
const firstOwnKey = 1000;

/** Whether a broker that has closed the connection at a request answers one that every broker knows. */
async function answersOthers(network: Network, address: string, connection: ClientConnection): Promise<boolean> {
  try {
    await exchange(network, address, connection, { api: apis.apiVersions, version: 0, request: {} });
    return true;
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    return false;
  }
}

async function callAny<A extends Api>(
  network: Network,
  connection: ClientConnection,
  call: Exchange<A>,
  what: string,
): Promise<ResponseOf<A>> {
  const failures: string[] = [];
  for (const address of connection.bootstrapBrokers) {
    try {
      return await exchange(network, address, connection, call);
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      if (thrown instanceof KafkaError) failures.push(`${address} does not respond like a StreamBus broker`);
      else if (call.api.key >= firstOwnKey && (await answersOthers(network, address, connection)))
        failures.push(
          `${address} does not know this request; upgrade it first if it is an earlier version of StreamBus`,
        );
      else failures.push(messageOf(thrown));
    }
  }
  throw new CliError(
    'CLI_FAILED',
    `${what}: no StreamBus broker responds: ${failures.join('; ')}; name another with --bootstrap`,
  );
}

function messageOf(thrown: unknown): string {
  return toError(thrown).message;
}
