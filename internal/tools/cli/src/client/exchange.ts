import {
  type Api,
  createProtocolClient,
  KafkaError,
  type ProtocolClient,
  type RequestInputOf,
  type ResponseOf,
} from '@streambus/kafka';
import {
  type Connection,
  type Network,
  NetworkError,
  observeConnection,
  rethrowProgrammingError,
  toError,
} from '@streambus/runtime';
import { nodeClock, secureClientConnection } from '@streambus/runtime/node';
import { parseSocketAddress } from '@streambus/settings';
import type { ClientSecurity } from '../security/client-security.ts';
import { AccessError } from './access-error.ts';
import { authenticate } from './authenticate.ts';
import type { ClientConnection } from './connection.ts';
import { describeTlsError, requiresCertificate } from './tls-error.ts';

/** A request, and how long its response may take. */
export interface Exchange<A extends Api> {
  readonly api: A;
  readonly version: number;
  readonly request: RequestInputOf<A>;
}

/** The server accepted the connection and did not respond in time. */
export class ResponseTimeoutError extends Error {}

const expectsTls = 'expects TLS: pass its CA certificate with --tls-ca FILE';
/** The type of a TLS record with an error. */
const tlsAlert = 0x15;

/** This many bytes are enough to identify the protocol. */
const protocolBytes = 16;

/** Protocols that are mistaken for Kafka's, by the first bytes of a response. */
const foreignProtocols: readonly { readonly begins: string; readonly is: string }[] = [
  { begins: 'HTTP/', is: 'speaks HTTP (admin.listen does; clients connect to kafka.listen)' },
  { begins: 'SBTP', is: 'is for other brokers (peer.listen; clients connect to kafka.listen)' },
];

/**
 * Connects to `HOST:PORT`, sends a request, and resolves with its response.
 *
 * @throws KafkaError for a response that another kind of broker may have sent; otherwise an Error whose message names
 *   the address and what listens there
 */
export function exchange<A extends Api>(
  network: Network,
  address: string,
  connection: ClientConnection,
  { api, version, request }: Exchange<A>,
): Promise<ResponseOf<A>> {
  return withClient(network, address, connection, (client) => client.call(api, version, request));
}

/**
 * Connects to `HOST:PORT`, with TLS and authentication if `connection` has them, and closes the connection after `use`.
 *
 * @throws AccessError if the broker does not accept the connection; otherwise as {@link exchange}
 */
export async function withClient<Result>(
  network: Network,
  address: string,
  connection: ClientConnection,
  use: (client: ProtocolClient) => Promise<Result>,
): Promise<Result> {
  const { clientId, requestTimeout: timeoutMs, security = {} } = connection;
  let received: Uint8Array | undefined;
  const observed = observeConnection(await connect(network, address, connection), {
    onData(chunk) {
      // Copy the bytes, because the connection reuses its buffer.
      received ??= Uint8Array.from(chunk.subarray(0, protocolBytes));
    },
  });
  const client = createProtocolClient(observed, { clock: nodeClock, clientId, timeoutMs });
  try {
    if (security.credentials !== undefined)
      await authenticate(client, address, security.credentials, security.mechanism);
    return await use(client);
  } catch (thrown) {
    if (thrown instanceof AccessError || (thrown instanceof KafkaError && beginsFrame(received))) throw thrown;
    const obstacle = obstacleOf(thrown, received, security);
    if (obstacle !== undefined) throw new AccessError(`${address} ${obstacle}`);
    const isSilent = received === undefined && wasClosed(thrown) && security.tls === undefined;
    if (isSilent && (await speaksTls(network, address, connection))) throw new AccessError(`${address} ${expectsTls}`);
    const message = `${address} ${problemOf(thrown, received, connection)}`;
    throw isTimeout(thrown) ? new ResponseTimeoutError(message) : new Error(message);
  } finally {
    client.close();
  }
}

async function connect(
  network: Network,
  address: string,
  { connectTimeout: timeoutMs, security }: ClientConnection,
): Promise<Connection> {
  const target = parseSocketAddress(address) ?? { host: '', port: 0 };
  let connection: Connection;
  try {
    connection = await network.connect(target, { timeoutMs });
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    throw new Error(`${address} cannot be reached (${toError(thrown).message.replace(/^connect to \S+: /, '')})`);
  }
  if (security?.tls === undefined) return connection;
  try {
    return await secureClientConnection(connection, target.host, security.tls, timeoutMs);
  } catch (thrown) {
    throw new AccessError(`${address} ${describeTlsError(thrown) ?? toError(thrown).message}`);
  }
}

/**
 * Whether the bytes can start a Kafka frame. The first bytes of other protocols decode as a negative or huge length.
 */
function beginsFrame(received: Uint8Array | undefined): boolean {
  if (received === undefined || received.length < 4) return false;
  const length = new DataView(received.buffer, received.byteOffset).getInt32(0);
  return length > 0 && length <= 100 * 1024 * 1024;
}

/** Returns what the broker requires and the command has not done. */
function obstacleOf(thrown: unknown, received: Uint8Array | undefined, security: ClientSecurity): string | undefined {
  if (security.tls !== undefined) {
    const problem = describeTlsError(thrown);
    if (problem !== undefined) return problem;
  }
  if (received?.[0] === tlsAlert && received[1] === 3) return expectsTls;
  // Before authentication, a broker responds only to ApiVersions.
  if (!wasClosed(thrown)) return undefined;
  if (received !== undefined && security.credentials === undefined)
    return 'requires authentication: name a user with --user NAME';
  // With TLS 1.3 a server refuses a client only after the handshake.
  const isNameless = security.tls !== undefined && security.tls.cert === undefined;
  return received === undefined && isNameless
    ? `closed the connection after the TLS handshake; perhaps it ${requiresCertificate}`
    : undefined;
}

function isTimeout(thrown: unknown): boolean {
  return thrown instanceof NetworkError && thrown.code === 'NETWORK_TIMEOUT';
}

function wasClosed(thrown: unknown): boolean {
  return thrown instanceof NetworkError && thrown.code !== 'NETWORK_TIMEOUT';
}

/**
 * Whether a server that has closed a connection without a response speaks TLS. Nothing is sent to it but the handshake.
 */
async function speaksTls(network: Network, address: string, connection: ClientConnection): Promise<boolean> {
  try {
    (await connect(network, address, { ...connection, security: { tls: { rejectUnauthorized: false } } })).destroy();
    return true;
  } catch {
    return false;
  }
}

function problemOf(
  thrown: unknown,
  received: Uint8Array | undefined,
  { requestTimeout, security }: ClientConnection,
): string {
  if (thrown instanceof KafkaError) {
    const text = Buffer.from(received ?? []).toString('latin1');
    return foreignProtocols.find(({ begins }) => text.startsWith(begins))?.is ?? 'does not speak the Kafka protocol';
  }
  if (isTimeout(thrown))
    return `accepted the connection but did not respond within ${requestTimeout / 1000} s (a broker that is starting does so)`;
  return security?.tls === undefined
    ? 'closed the connection without a response (it may expect TLS, or be another kind of server)'
    : 'closed the connection without a response';
}
