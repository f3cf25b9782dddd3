import {
  defineOptions,
  is,
  isUint8Array,
  type OptionsReader,
  type SocketAddress,
  type TlsCredentials,
  type WithDefaults,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { resolveDependencies, type TransportDependencies } from '../api/dependencies.ts';
import { TransportError } from '../api/errors.ts';
import { invalidOption, isDialAddress, maxTimeMs, plaintextPolicies, tlsUses } from '../api/option-schemas.ts';
import type { ConnectFailure } from '../api/reasons.ts';
import { assertPlaintextAllowed } from '../api/resolve-options.ts';
import { OpenLinks } from '../connection/open-links.ts';
import { encodeContent, type Handshake, maxBodyBytes, type Refusal } from '../wire/hello.ts';
import { requirePem } from './check-credentials.ts';
import { type FailedAttempt, preferTls, reach } from './dial.ts';
import { readHandshake } from './handshake-link.ts';
import type { LinkSecurity, SecureLink } from './secure-link.ts';
import { checkPeerCertificate } from './verify-certificate.ts';

export interface AskOptions {
  /** Address of a node, whose id need not be known. */
  readonly address: SocketAddress;
  /** The request. Like the response, it has at most 8,192 bytes. */
  readonly question: Uint8Array;
  /** Timeout for connecting, and then for the response. Default 5,000 each. */
  readonly timeoutMs?: number;
  /** Enables TLS: the node must have a certificate from a trusted CA. */
  readonly credentials?: TlsCredentials;
  /** With `credentials`: the node's certificate must have one of these names. Default: any name. */
  readonly certificateNames?: readonly string[];
  /** As in {@link TransportTlsOptions}. */
  readonly use?: 'required' | 'preferred';
  /** As in {@link TransportOptions}. */
  readonly plaintext?: 'loopback-only' | 'anywhere-without-encryption';
  /** Cancels the request. */
  readonly signal?: AbortSignal;
}

export interface AskDependencies extends Pick<TransportDependencies, 'clock' | 'network' | 'tls'> {}

type AskSettings = WithDefaults<AskOptions, 'credentials' | 'certificateNames' | 'signal'>;

const readAskOptions: OptionsReader<AskOptions, AskSettings> = defineOptions(
  'ask',
  () =>
    z.object({
      address: z.custom<SocketAddress>(...isDialAddress),
      question: z.custom<Uint8Array>(...is.bytes),
      timeoutMs: z._default(z.number().check(z.gt(0), z.lte(maxTimeMs)), 5000),
      credentials: z.optional(z.custom<TlsCredentials>(...is.object)),
      certificateNames: z.optional(z.array(z.string())),
      use: z._default(z.enum(tlsUses), 'required'),
      plaintext: z._default(z.enum(plaintextPolicies), 'loopback-only'),
      signal: z.optional(z.custom<AbortSignal>(...is.signal)),
    }),
  invalidOption,
);

/** Transient failures, which are worth a retry. */
const passing: readonly ConnectFailure[] = ['refused', 'unreachable', 'lost', 'timeout', 'too-many', 'stopping'];

/**
 * Sends a one-off request to a node, over a separate connection and without being its peer. A new node can learn about
 * its cluster in this way. The node handles it with its option {@link TransportOptions.respond}.
 *
 * The request and the response have at most 8 KiB. No `clusterId` is checked. Without `certificateNames`, both sides
 * accept any certificate of a trusted CA.
 *
 * @throws TransportError `TRANSPORT_UNANSWERED`, `TRANSPORT_INVALID_OPTION`, `TRANSPORT_PLAINTEXT_REFUSED`; the
 * signal's reason
 */
export async function ask(options: AskOptions, dependencies: AskDependencies = {}): Promise<Uint8Array> {
  const { clock, network, tls } = resolveDependencies('ask', dependencies);
  const settings = readAskOptions(options);
  const { address, question, timeoutMs, signal = new AbortController().signal } = settings;
  signal.throwIfAborted();
  if (question.length > maxBodyBytes) {
    const message = `the request has ${question.length} bytes; at most ${maxBodyBytes} are allowed`;
    throw new TransportError('TRANSPORT_INVALID_OPTION', message);
  }
  const security = securityOf(settings, tls);
  const links = new OpenLinks(clock);
  const reaching = { address, connectTimeoutMs: timeoutMs, handshakeTimeoutMs: timeoutMs, signal };
  const result = await preferTls<Uint8Array | FailedAttempt>(
    reaching,
    { clock, network, security, links },
    {
      attempt: (chosen) => reach(reaching, chosen, (secured) => converse(secured, settings)),
      failureOf: (response) => (isUint8Array(response) ? {} : response),
    },
  );
  signal.throwIfAborted();
  if (isUint8Array(result)) return result;
  const { host, port } = address;
  throw new TransportError('TRANSPORT_UNANSWERED', `${host}:${port} does not respond: ${result.detail}`, {
    retriable: passing.includes(result.failure),
  });
}

async function converse(
  { link, peer }: SecureLink,
  { question, certificateNames }: AskSettings,
): Promise<Uint8Array | FailedAttempt> {
  try {
    const distrusted = peer && checkPeerCertificate(peer, undefined, certificateNames);
    if (distrusted !== undefined) return failed(distrusted);
    link.write([encodeContent('question', question)]);
    return parseResponse(await readHandshake(link));
  } finally {
    link.destroy();
  }
}

function parseResponse(message: Handshake): Uint8Array | FailedAttempt {
  if (message.type === 'answer') return message.content;
  if (message.type === 'refusal') return failed(message.refusal);
  return failed({ reason: 'malformed', detail: `a ${message.type} in response to a one-off request` });
}

function failed({ reason, detail }: Refusal): FailedAttempt {
  return { type: 'failed', failure: reason, detail };
}

function securityOf(
  { address, credentials, certificateNames, use, plaintext }: AskSettings,
  tls: AskDependencies['tls'],
): LinkSecurity | undefined {
  if (credentials === undefined && certificateNames !== undefined)
    throw invalidOption("'certificateNames' need 'credentials'");
  const isOptional = use === 'preferred';
  if (credentials === undefined || isOptional) {
    assertPlaintextAllowed({ secure: false, plaintext }, address, 'the node');
  }
  if (credentials === undefined) return undefined;
  if (tls === undefined)
    throw new TransportError('TRANSPORT_INVALID_OPTION', "'credentials' need the dependency 'tls'");
  requirePem(credentials);
  return { tls, credentials: () => credentials, isOptional };
}
