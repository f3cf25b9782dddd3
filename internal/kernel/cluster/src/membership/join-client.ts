import { BrokerError } from '@streambus/broker-api';
import { type BrokerEndpoint, supportedFeatures } from '@streambus/metadata';
import {
  delay,
  type Random,
  randomUuid,
  reportIfProgrammingError,
  type SocketAddress,
  StreamBusError,
  toError,
} from '@streambus/runtime';
import type { BrokerPorts } from '@streambus/settings';
import { formatSocketAddress } from '@streambus/settings';
import type { DataFolder, FoundCluster } from '../data-folder/data-folder.ts';
import type { WaitReason } from '../diagnostics/missing-leader.ts';
import type { WaitStatus } from '../diagnostics/wait-status.ts';
import type { JoinRequest, JoinResponse, SendJoinRequest } from './join-protocol.ts';

/** Dependencies of the functions in this file. */
export interface JoinDependencies extends Pick<BrokerPorts, 'clock' | 'logger'> {
  readonly send: SendJoinRequest;
  readonly random: Random;
  readonly signal: AbortSignal;
  /** Gets the reason while no broker admits this one. */
  readonly waitStatus: WaitStatus;
}

/** Time in which a cluster should have elected a leader and responded. After it, joining fails. */
const joinTimeoutMs = 20_000;
const retryAfterMs = 250;

/** Shorter waits are not reported. */
const reportAfterMs = 1_000;

/** Asks a broker for its cluster and the members of that. @throws BrokerError `BROKER_NOT_ADMITTED` */
export async function findCluster(
  nodeId: number,
  address: SocketAddress,
  dependencies: JoinDependencies,
): Promise<FoundCluster> {
  const answer = await sendUntilAnswered([address], { type: 'members', nodeId }, dependencies);
  if (answer.type === 'refused') throw notAdmitted(answer.reason);
  if (answer.type !== 'members')
    throw notAdmitted(`${formatSocketAddress(address)} responded with ${answer.type} instead of its members`);
  return { clusterId: answer.clusterId, peers: answer.members };
}

/**
 * Registers a new broker in its cluster. Calling it again has no effect.
 *
 * @param machine - the first broker on its machine, if that is another one
 * @throws BrokerError `BROKER_NOT_ADMITTED`
 */
export async function requestAdmission(
  folder: Pick<DataFolder, 'identity' | 'incarnations' | 'saveIncarnation'>,
  endpoints: readonly BrokerEndpoint[],
  contacts: readonly SocketAddress[],
  dependencies: JoinDependencies,
  machine?: number,
): Promise<void> {
  const { clusterId, nodeId } = folder.identity;
  // Saved before the registration, so that a process that crashes after it can prove who it is.
  if ((folder.incarnations ?? []).length === 0) await folder.saveIncarnation(randomUuid(dependencies.random));
  const incarnations = folder.incarnations ?? [];
  const question: JoinRequest = {
    type: 'join',
    clusterId,
    nodeId,
    incarnations,
    endpoints,
    supportedFeatures,
    ...(machine !== undefined && { machine }),
  };
  const answer = await sendUntilAnswered(contacts, question, dependencies);
  if (answer.type === 'admitted') return;
  throw notAdmitted(answer.type === 'refused' ? answer.reason : `unexpected response ${answer.type}`);
}

/** Sends a request to one broker after another, until one responds. */
async function sendUntilAnswered(
  contacts: readonly SocketAddress[],
  question: JoinRequest,
  { send, clock, logger, signal, waitStatus }: JoinDependencies,
): Promise<JoinResponse> {
  const startMs = clock.monotonicMs();
  for (let attempt = 0; ; attempt++) {
    const contact = contacts[attempt % contacts.length];
    if (contact === undefined) throw notAdmitted('no address of its brokers is known; set --join');
    const answer = await sendOnce(send, contact, question, signal);
    const waitedMs = clock.monotonicMs() - startMs;
    if (answer.type !== 'later' || waitedMs > joinTimeoutMs) waitStatus.set(undefined);
    if (answer.type !== 'later') return answer;
    if (waitedMs > joinTimeoutMs) throw notAdmitted(answer.reason);
    logger.debug({ why: answer.reason, contact }, 'cannot join the cluster yet; retrying');
    if (waitedMs > reportAfterMs) waitStatus.set(waitForContact(contact, answer.reason));
    await delay(clock, retryAfterMs, signal);
  }
}

const joinAddressRule = 'join must be the peer.listen address of a running broker, not its kafka.listen';

function waitForContact(contact: SocketAddress, reason: string): WaitReason {
  const address = formatSocketAddress(contact);
  return { goal: 'waits to join a cluster', causes: [{ key: address, text: reason, fields: { address } }] };
}

/** Sends a request once. An unreachable broker counts as response `later`. */
async function sendOnce(
  send: SendJoinRequest,
  contact: SocketAddress,
  question: JoinRequest,
  signal: AbortSignal,
): Promise<JoinResponse> {
  try {
    return await send(contact, question, signal);
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    signal.throwIfAborted();
    const error = toError(thrown);
    if (error instanceof StreamBusError && error.retriable) {
      return { type: 'later', reason: `${error.message}; ${joinAddressRule}` };
    }
    throw notAdmitted(error.message, error);
  }
}

function notAdmitted(why: string, cause?: Error): BrokerError {
  return new BrokerError('BROKER_NOT_ADMITTED', `the broker cannot join the cluster: ${why}`, { cause });
}
