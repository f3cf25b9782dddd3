import { delay, randomUuid, toError } from '@streambus/runtime';
import { ask, TransportError } from '@streambus/transport';
import { parseAddress } from '../peers/parse-address.ts';
import type { Admission } from '../storage/identity.ts';
import { decide, isVacantFor, type Outcome, type Round } from './decide.ts';
import { decodeResponse, type EnrollRequest, encode } from './messages.ts';
import type { Outsiders } from './outsiders.ts';
import type { EnrollmentProgress } from './progress.ts';
import { certificateNamesOf, type EnrollmentDependencies, type EnrollmentSettings } from './settings.ts';

const minBackoffMs = 50;
const maxBackoffMs = 500;

/** A round waits for all peers, so a silent one delays it by this. */
const minTimeoutMs = 2000;

export interface AskPeersOptions {
  /** This node's own. */
  readonly address: string;
  readonly outsiders: Outsiders;
  readonly progress: EnrollmentProgress;
  readonly signal: AbortSignal;
  readonly onProblem: (problem: string) => void;
}

/**
 * Asks all peers in rounds, until all of them are new or a leader has added this node. It uses one-off requests,
 * because a connection as a peer would replace that of a running node with the same id.
 */
export async function askPeers(
  currentSettings: () => EnrollmentSettings,
  dependencies: EnrollmentDependencies,
  { address, outsiders, progress, signal, onProblem }: AskPeersOptions,
): Promise<Admission | 'bootstrap'> {
  const { clusterId, nodeId: from, peers, members } = currentSettings();
  const configured = Object.entries(peers).map(([id, at]) => [Number(id), at] as const);
  const run = randomUuid(dependencies.random);
  let previous: Round = new Map();
  for (let backoffMs = minBackoffMs; ; backoffMs = Math.min(2 * backoffMs, maxBackoffMs)) {
    const leaders = [...previous.values()].flatMap((each) =>
      each.type === 'redirect' ? [[each.id, each.address] as const] : [],
    );
    const contacts = new Map([...configured, ...outsiders.contacts, ...leaders]);
    contacts.delete(from);
    const round = Array.from(contacts, async ([to, at]) => {
      const isVacant = isVacantFor(to, previous);
      const request: EnrollRequest = { type: 'enroll', clusterId, from, to, address, run, isVacant };
      return [to, await askPeer(currentSettings(), dependencies, { at, request, signal })] as const;
    });
    const responses = new Map(await Promise.all(round));
    const decision = decide(members, responses, outsiders.veto);
    if ('start' in decision) return decision.start;
    progress.onRound(responses, outsiders.veto);
    onProblem(decision.problem);
    previous = responses;
    await delay(dependencies.clock, backoffMs, signal);
  }
}

async function askPeer(
  { tls, plaintext, electionTimeoutTicks, tickIntervalMs }: EnrollmentSettings,
  dependencies: EnrollmentDependencies,
  { at, request, signal }: { readonly at: string; readonly request: EnrollRequest; readonly signal: AbortSignal },
): Promise<Outcome> {
  const timeoutMs = Math.max(minTimeoutMs, electionTimeoutTicks * tickIntervalMs);
  let certificateNames: readonly string[];
  try {
    certificateNames = tls === undefined ? [] : certificateNamesOf(tls, request.to);
  } catch (thrown) {
    // As in a handshake, the callback may throw for a node that it does not know, such as the leader of a redirect.
    return { type: 'failed', reason: `tls.certificateName failed: ${toError(thrown).message}` };
  }
  const security = tls && {
    credentials: tls.credentials,
    use: tls.use ?? 'required',
    certificateNames,
  };
  const options = { address: parseAddress(at), question: encode(request), timeoutMs, plaintext, signal, ...security };
  try {
    return decodeResponse(await ask(options, dependencies));
  } catch (thrown) {
    if (!(thrown instanceof TransportError)) throw thrown;
    return { type: 'failed', reason: describeFailure(thrown) };
  }
}

function describeFailure({ message, retriable }: TransportError): string {
  if (message.includes('accepts no one-off requests')) return "it does not run with whenEmpty 'enroll'";
  return retriable ? message : message.replace('does not respond', 'was reached, but the handshake failed');
}
