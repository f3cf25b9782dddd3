import { KafkaError } from '@streambus/kafka';
import { isError, NetworkError, TlsError, toError } from '@streambus/runtime';
import { ClientError, type ClientErrorCode, type ClientErrorOptions } from '../support/errors/client-error.ts';
import type { TlsOptions } from '../support/options/connect-options.ts';

/** Why a connection has failed. The CLI uses it to name its flags where the messages name options. */
export type ConnectionProblem =
  | 'unreachable'
  | 'timeout'
  | 'closed'
  | 'otherProtocol'
  | 'needsTls'
  | 'hasNoTls'
  | 'untrustedCertificate'
  | 'needsCertificate'
  | 'mayNeedCertificate'
  | 'otherTls'
  | 'needsSasl'
  | 'hasNoSasl'
  | 'otherMechanism'
  | 'wrongCredentials';

export interface ConnectionErrorOptions extends ClientErrorOptions {
  readonly problem: ConnectionProblem;
  readonly mechanisms?: readonly string[];
  readonly silentMs?: number;
}

/** A connection to one address has failed. */
export class ConnectionError extends ClientError {
  static override readonly classId: string = '@streambus/client/ConnectionError';
  readonly problem: ConnectionProblem;
  /** The SASL mechanisms of the broker, if it lacks the one that was tried. */
  readonly mechanisms: readonly string[] | undefined;
  /** For a request that has timed out, how long the broker has been silent. Otherwise 0. */
  readonly silentMs: number;

  constructor(code: ClientErrorCode, message: string, options: ConnectionErrorOptions) {
    super(code, message, options);
    this.problem = options.problem;
    this.mechanisms = options.mechanisms;
    this.silentMs = options.silentMs ?? 0;
  }
}

/** A problem, and the rest of a sentence that begins with the address. */
type Diagnosis = readonly [problem: ConnectionProblem, text: string];

/** The first byte of a TLS alert (RFC 8446 section 5.1), with which a server responds to plaintext, and the version. */
const tlsAlert = '\x15\x03';
const setCertificate = 'set "cert" and "key" in the option tls';

/** Servers that are mistaken for a Kafka listener, by the first bytes of their response. */
const otherProtocols: readonly (readonly [begins: string, text: string])[] = [
  ['HTTP/', 'speaks HTTP (admin.listen does; clients connect to kafka.listen)'],
  ['SBTP', 'is for other brokers (peer.listen; clients connect to kafka.listen)'],
];

/** By the code or the message of an error of Node or OpenSSL. The first match counts. */
const tlsDiagnoses: readonly (readonly [RegExp, ...Diagnosis])[] = [
  [
    /UNABLE_TO_GET_ISSUER_CERT\b/,
    'otherTls',
    'has a certificate of a trusted intermediate CA that has expired, is not valid yet, or needs its root CA (as with "crl")',
  ],
  [
    /UNABLE_TO_GET_ISSUER_CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE|SELF_SIGNED_CERT|CERT_SIGNATURE_FAILURE/,
    'untrustedCertificate',
    'has a certificate that no trusted CA has issued: set "ca" in the option tls to the PEM text of its CA certificate',
  ],
  [/CERT_HAS_EXPIRED/, 'otherTls', 'has a certificate that has expired, or whose CA certificate has'],
  [/CERT_NOT_YET_VALID/, 'otherTls', 'has a certificate that is not valid yet; compare the clocks'],
  [/TLS_TIMEOUT/, 'otherTls', 'did not complete the TLS handshake in time; it may be overloaded, or may not use TLS'],
  [/wrong version number|packet length too long/, 'hasNoTls', 'does not use TLS: omit the option tls'],
  [/before secure TLS connection/, 'hasNoTls', 'closed the connection during the TLS handshake; it may not use TLS'],
  [
    /alert (certificate required|bad certificate|handshake failure)/,
    'needsCertificate',
    `requires a client certificate: ${setCertificate}`,
  ],
  [/alert unknown ca/, 'otherTls', "does not trust the CA of the client's certificate"],
  [/alert certificate/, 'otherTls', "does not accept the client's certificate"],
  [/protocol version|unsupported protocol|no protocols available/, 'otherTls', 'supports other versions of TLS only'],
  [/TLS_CLOSED/, 'otherTls', 'closed the connection during the TLS handshake; it may not use TLS'],
];

/** Explains why no connection could be opened. */
export function explainDial(address: string, cause: unknown): ConnectionError {
  if (cause instanceof TlsError) {
    const reason = toError(cause.cause ?? cause).message;
    const [problem, text] = diagnoseTls(cause) ?? ['otherTls', `cannot be used with TLS: ${reason}`];
    // A server without TLS closes the connection, but so does a TLS server that is shutting down.
    const code = codeOf(cause.cause);
    const retriable = cause.code !== 'TLS_HANDSHAKE' || code === 'ECONNRESET' || code === 'EPIPE';
    return new ConnectionError('CLIENT_TLS', `${address} ${text}`, { problem, cause, retriable });
  }
  const message = `no broker responds at ${address}: ${reasonOf(cause)}`;
  return new ConnectionError('CLIENT_UNREACHABLE', message, { problem: 'unreachable', cause, retriable: true });
}

/** What is known of a connection whose first requests have failed. */
export interface FailedHandshake {
  /** The first bytes that have arrived, as Latin-1. */
  readonly received: string;
  readonly tls: TlsOptions | undefined;
  readonly timeoutMs: number;
}

/** Explains why an open connection has produced no Kafka response. */
export function explainHandshake(address: string, cause: unknown, handshake: FailedHandshake): ConnectionError {
  const error = (code: ClientErrorCode, [problem, text]: Diagnosis, retriable: boolean): ConnectionError =>
    new ConnectionError(code, `${address} ${text}`, { problem, cause, retriable });
  const { received } = handshake;
  if (received.startsWith(tlsAlert)) return error('CLIENT_TLS', ['needsTls', 'expects TLS: set the option tls'], false);
  const [, other] = otherProtocols.find(([begins]) => received.startsWith(begins)) ?? [];
  if (other !== undefined || cause instanceof KafkaError)
    return error('CLIENT_UNREACHABLE', ['otherProtocol', other ?? 'does not speak the Kafka protocol'], false);
  // With TLS 1.3, a server refuses a client's certificate only after the handshake. It may be renewing its CAs.
  const refusal = diagnoseTls(cause);
  if (refusal !== undefined) return error('CLIENT_TLS', refusal, true);
  return error('CLIENT_UNREACHABLE', diagnoseSilence(cause, handshake), true);
}

/** Whether a broker may have refused the client's certificate. How it does depends on the version of TLS. */
export function mayBeRefusal({ problem }: ConnectionError): boolean {
  return ['closed', 'hasNoTls', 'otherTls', 'needsCertificate', 'mayNeedCertificate'].includes(problem);
}

export function isTimeout(thrown: unknown): boolean {
  return thrown instanceof NetworkError && thrown.code === 'NETWORK_TIMEOUT';
}

export function describeTimeout(timeoutMs: number): string {
  return `accepted the connection but did not respond within ${timeoutMs / 1000} s (a broker that is starting does so)`;
}

function diagnoseSilence(cause: unknown, { received, tls, timeoutMs }: FailedHandshake): Diagnosis {
  if (isTimeout(cause)) return ['timeout', describeTimeout(timeoutMs)];
  const closed = 'closed the connection without a response';
  if (received !== '' || (tls?.cert && tls.key) || tls?.pfx) return ['closed', closed];
  if (tls === undefined) return ['closed', `${closed} (it may expect TLS, or be another kind of server)`];
  const text =
    'closed the connection after the TLS handshake; perhaps it is starting and waits for a majority of its cluster, or it requires a client certificate';
  return ['mayNeedCertificate', `${text}: ${setCertificate}`];
}

function diagnoseTls(thrown: unknown): Diagnosis | undefined {
  for (let error = thrown; isError(error); error = error.cause) {
    const text = `${codeOf(error)} ${error.message}`;
    if (codeOf(error) === 'ERR_TLS_CERT_ALTNAME_INVALID')
      return ['otherTls', `has a certificate for other hosts: ${hostsOf(error)}`];
    const found = tlsDiagnoses.find(([pattern]) => pattern.test(text));
    if (found !== undefined) return [found[1], found[2]];
  }
  return undefined;
}

/** The hosts in the certificate, which Node has compared with the connection's host. */
function hostsOf(error: Error): string {
  const certificate = 'cert' in error ? (error.cert as { readonly subjectaltname?: string }) : {};
  return certificate.subjectaltname?.replace(/\b(DNS|IP Address):/g, '') ?? 'it names none';
}

function reasonOf(thrown: unknown): string {
  const code = thrown instanceof NetworkError ? thrown.code : undefined;
  if (code === 'NETWORK_REFUSED') return 'the connection was refused, so nothing listens on the port';
  if (code === 'NETWORK_ADDRESS_UNAVAILABLE') return 'the host name cannot be resolved';
  return toError(thrown).message;
}

function codeOf(cause: unknown): unknown {
  return typeof cause === 'object' && cause !== null && 'code' in cause ? cause.code : undefined;
}
