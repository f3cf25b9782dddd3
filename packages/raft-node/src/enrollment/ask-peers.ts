import { delay, randomUuid } from '@streambus/runtime';
import { ask, TransportError } from '@streambus/transport';
import { parseAddress } from '../peers/parse-address.ts';
import type { Admission } from '../storage/identity.ts';
import { decide } from './decide.ts';
import { decodeResponse, type EnrollRequest, type EnrollResponse, encode, wait } from './messages.ts';
import { certificateNamesOf, type EnrollmentDependencies, type EnrollmentSettings } from './settings.ts';

const minBackoffMs = 50;
const maxBackoffMs = 500;

/** A round waits for all peers, so a silent one delays it by this. */
const minTimeoutMs = 2000;

export interface AskPeersOptions {
  /** This node's own. */
  readonly address: string;
  readonly signal: AbortSignal;
  readonly onProblem: (problem: string) => void;
}

/**
 * Asks all peers in rounds, until all of them are new or a leader has added this node. It uses one-off requests,
 * because a connection as a peer would replace that of a running node with the same id.
 */
export async function askPeers(
  settings: EnrollmentSettings,
  dependencies: EnrollmentDependencies,
  { address, signal, onProblem }: AskPeersOptions,
): Promise<Admission | 'bootstrap'> {
  const { clusterId, nodeId: from, peers, members } = settings;
  const configured = Object.entries(peers).map(([id, at]) => [Number(id), at] as const);
  const run = randomUuid(dependencies.random);
  let previous: readonly EnrollResponse[] = [];
  for (let backoffMs = minBackoffMs; ; backoffMs = Math.min(2 * backoffMs, maxBackoffMs)) {
    const leaders = previous.flatMap((each) => (each.type === 'redirect' ? [[each.id, each.address] as const] : []));
    const contacts = new Map([...configured, ...leaders]);
    contacts.delete(from);
    const isVacant = previous.length > 0 && previous.every(({ type }) => type !== 'occupied');
    const round = Array.from(contacts, async ([to, at]) => {
      const request: EnrollRequest = { type: 'enroll', clusterId, from, to, address, run, isVacant };
      return [to, await askPeer(settings, dependencies, { at, request, signal })] as const;
    });
    const responses = new Map(await Promise.all(round));
    const decision = decide(members, responses);
    if ('start' in decision) return decision.start;
    onProblem(decision.problem);
    previous = [...responses.values()];
    await delay(dependencies.clock, backoffMs, signal);
  }
}

async function askPeer(
  { tls, plaintext, electionTimeoutTicks, tickIntervalMs }: EnrollmentSettings,
  dependencies: EnrollmentDependencies,
  { at, request, signal }: { readonly at: string; readonly request: EnrollRequest; readonly signal: AbortSignal },
): Promise<EnrollResponse> {
  const timeoutMs = Math.max(minTimeoutMs, electionTimeoutTicks * tickIntervalMs);
  const security = tls && {
    credentials: tls.credentials,
    use: tls.use ?? 'required',
    certificateNames: certificateNamesOf(tls, request.to),
  };
  const options = { address: parseAddress(at), question: encode(request), timeoutMs, plaintext, signal, ...security };
  try {
    return decodeResponse(await ask(options, dependencies));
  } catch (thrown) {
    if (!(thrown instanceof TransportError)) throw thrown;
    const lacksOption = thrown.message.includes('accepts no one-off requests');
    return wait(lacksOption ? "it does not run with whenEmpty 'enroll'" : thrown.message);
  }
}
