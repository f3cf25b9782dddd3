import {
  type Clock,
  type Connection,
  type Network,
  NetworkError,
  onAbort,
  reportIfProgrammingError,
  type SocketAddress,
  TlsError,
  type TlsErrorCode,
  toError,
  withDeadline,
} from '@streambus/runtime';
import type { NodeId } from '../api/options.ts';
import type { ConnectFailure } from '../api/reasons.ts';
import type { Link } from '../connection/link.ts';
import type { OpenLinks } from '../connection/open-links.ts';
import type { Handshake, Hello, Refusal } from '../wire/hello.ts';
import { ProtocolViolation } from '../wire/protocol-violation.ts';
import { checkHelloResponse } from './check-hello.ts';
import { HandshakeLost, readHandshake, writeHello, writeRefusal } from './handshake-link.ts';
import { describeTlsError, type LinkSecurity, type SecureLink, secureLink } from './secure-link.ts';
import { checkPeerCertificate } from './verify-certificate.ts';

export interface ReachOptions {
  readonly address: SocketAddress;
  readonly connectTimeoutMs: number;
  readonly handshakeTimeoutMs: number;
  /** Cancels the attempt. */
  readonly signal: AbortSignal;
}

export interface DialOptions extends ReachOptions {
  readonly peerId: NodeId;
  readonly hello: Hello;
  /** The peer's certificate must contain one of these names. */
  readonly certificateNames: readonly string[];
}

export interface DialDependencies {
  readonly clock: Clock;
  readonly network: Network;
  readonly security: LinkSecurity | undefined;
  readonly links: OpenLinks;
}

/** The attempt failed in the network, or the peer has refused. */
export interface FailedAttempt {
  readonly type: 'failed';
  readonly failure: ConnectFailure;
  readonly detail: string;
}

export type DialResult =
  | { readonly type: 'connected'; readonly link: Link; readonly hello: Hello }
  /** This node has refused the peer. */
  | { readonly type: 'refused'; readonly refusal: Refusal }
  | FailedAttempt;

/** Makes one attempt: TCP, TLS and handshake. It never rejects, and closes the connection if it fails. */
export function dial(options: DialOptions, dependencies: DialDependencies): Promise<DialResult> {
  return preferTls(options, dependencies, {
    attempt: (chosen) => reach(options, chosen, (secured) => greet(secured, options, chosen.links)),
    failureOf,
  });
}

function failureOf(result: DialResult): AttemptFailure {
  if (result.type === 'connected') return {};
  return result.type === 'failed' ? result : { failure: result.refusal.reason, detail: result.refusal.detail };
}

/** Failures that suggest that the peer has no TLS, or an unsuitable certificate. */
const failuresOfTls: readonly ConnectFailure[] = ['tls', 'lost', 'certificate', 'certificate-name'];

/** An attempt that can be made again without TLS. */
export interface TlsAttempt<Result> {
  attempt(dependencies: DialDependencies): Promise<Result>;
  failureOf(result: Result): AttemptFailure;
}

/** Empty after a successful attempt. */
type AttemptFailure = Partial<Pick<FailedAttempt, 'failure' | 'detail'>>;

/** Makes an attempt. If TLS is optional and fails, a second attempt follows without TLS. */
export async function preferTls<Result>(
  { address, signal }: Pick<ReachOptions, 'address' | 'signal'>,
  dependencies: DialDependencies,
  { attempt, failureOf }: TlsAttempt<Result>,
): Promise<Result> {
  const { security } = dependencies;
  const result = await attempt(dependencies);
  const { failure, detail = '' } = failureOf(result);
  if (security?.isOptional !== true || signal.aborted) return result;
  if (failure === undefined || !failuresOfTls.includes(failure)) return result;
  security.onFailed?.(address, detail);
  return attempt({ ...dependencies, security: undefined });
}

/** Connects, with TLS if configured, and performs an exchange, all within the timeouts. It never rejects. */
export async function reach<Result>(
  options: ReachOptions,
  dependencies: DialDependencies,
  talk: (secured: SecureLink) => Promise<Result>,
): Promise<Result | FailedAttempt> {
  const { address, connectTimeoutMs, signal } = options;
  try {
    const connection = await dependencies.network.connect(address, { timeoutMs: connectTimeoutMs, signal });
    return await handshake(connection, options, dependencies, talk);
  } catch (thrown) {
    return failedBy(thrown, dependencies.security);
  }
}

async function handshake<Result>(
  connection: Connection,
  options: ReachOptions,
  dependencies: DialDependencies,
  talk: (secured: SecureLink) => Promise<Result>,
): Promise<Result | FailedAttempt> {
  const { handshakeTimeoutMs, signal } = options;
  const { clock, links, security } = dependencies;
  let timeout: Error | undefined;
  const timeoutError = (): Error => {
    timeout = new Error(`no handshake within ${handshakeTimeoutMs} ms`);
    return timeout;
  };
  const run = async (ended: AbortSignal): Promise<Result> => {
    onAbort(ended, () => connection.destroy());
    return await talk(await secureLink(connection, links, { role: 'client', security, timeoutMs: handshakeTimeoutMs }));
  };
  try {
    return await withDeadline(run, { clock, timeoutMs: handshakeTimeoutMs, timeoutError, signal });
  } catch (thrown) {
    connection.destroy();
    if (timeout) return { type: 'failed', failure: 'timeout', detail: timeout.message };
    return failedBy(thrown, security);
  }
}

async function greet({ link, peer }: SecureLink, options: DialOptions, links: OpenLinks): Promise<DialResult> {
  const refuse = (refusal: Refusal): DialResult => {
    writeRefusal(link, refusal);
    links.end(link);
    return { type: 'refused', refusal };
  };
  const distrusted = peer && checkPeerCertificate(peer, options.peerId, options.certificateNames);
  if (distrusted !== undefined) return refuse(distrusted);
  writeHello(link, options.hello);
  let response: Handshake;
  try {
    response = await readHandshake(link);
  } catch (thrown) {
    if (thrown instanceof ProtocolViolation) return refuse({ reason: 'malformed', detail: thrown.message });
    throw thrown;
  }
  if (response.type === 'refusal') {
    link.destroy();
    return { type: 'failed', failure: response.refusal.reason, detail: response.refusal.detail };
  }
  if (response.type !== 'hello')
    return refuse({ reason: 'malformed', detail: `a ${response.type} in response to a hello` });
  const refusal = checkHelloResponse(response.hello, options.hello, options.peerId);
  return refusal === undefined ? { type: 'connected', link, hello: response.hello } : refuse(refusal);
}

const tlsFailures: Readonly<Record<TlsErrorCode, ConnectFailure>> = {
  TLS_CREDENTIALS: 'tls',
  TLS_HANDSHAKE: 'tls',
  TLS_TIMEOUT: 'timeout',
  TLS_CLOSED: 'lost',
};

function failedBy(thrown: unknown, security: LinkSecurity | undefined): FailedAttempt {
  reportIfProgrammingError(thrown);
  const failed = (failure: ConnectFailure, detail: string): FailedAttempt => ({ type: 'failed', failure, detail });
  const { message } = toError(thrown);
  if (thrown instanceof TlsError) return failed(tlsFailures[thrown.code], describeTlsError(thrown));
  // A peer that expects TLS closes the connection without a readable message.
  if (thrown instanceof HandshakeLost && security === undefined) {
    return failed('lost', `${message}; either the peer has stopped, or it requires TLS, which this node does not use`);
  }
  if (!(thrown instanceof NetworkError)) return failed('lost', message);
  return failed(thrown.code === 'NETWORK_REFUSED' ? 'refused' : 'unreachable', message);
}
