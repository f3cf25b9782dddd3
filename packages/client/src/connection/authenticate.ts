import { apis, errorCodes, type ProtocolClient } from '@streambus/kafka';
import { type Clock, type Random, randomUuid, StreamBusError, toError } from '@streambus/runtime';
import { ClientError } from '../support/errors/client-error.ts';
import { withinDeadline } from '../support/options/callbacks.ts';
import type { Login } from '../support/options/connect-options.ts';

/** After version 0 of the handshake, SASL messages are sent without SaslAuthenticate. */
const handshakeVersion = 1;

type BuiltInCredentials = Exclude<Login, { readonly authenticate: unknown }>;

export interface AuthenticateOptions {
  readonly address: string;
  readonly login: Login;
  /** The SaslAuthenticate version. */
  readonly version: number;
  /** The limit on the whole exchange, which may call the application. */
  readonly timeoutMs: number;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Authenticates a connection with SASL.
 *
 * @returns the session lifetime in milliseconds; 0 if it lasts as long as the connection
 * @throws ClientError `CLIENT_LOGIN`; NetworkError when the connection closes
 */
export function authenticate(client: ProtocolClient, options: AuthenticateOptions): Promise<number> {
  const { address, login, timeoutMs, clock } = options;
  const failed = (why: string): ClientError =>
    new ClientError('CLIENT_LOGIN', `cannot authenticate at ${address}: ${why}`, { retriable: true });
  const callback = ['authenticate', 'token'].find((name) => Reflect.get(login, name) !== undefined);
  const suspect = callback === undefined ? 'the broker' : `sasl.${callback} or the broker`;
  const timeoutError = (): ClientError => failed(`${suspect} has not responded within ${timeoutMs} ms`);
  const closed = new AbortController();
  // An in-flight request fails with a more specific error, so give that error one turn to arrive first.
  void client.closed.then(() => clock.nextTurn(() => closed.abort(failed('the connection was closed'))));
  return withinDeadline(exchange(client, options), { clock, timeoutMs, timeoutError, signal: closed.signal });
}

async function exchange(
  client: ProtocolClient,
  { address, login, random, version }: AuthenticateOptions,
): Promise<number> {
  const { mechanism } = login;
  const handshake = await client.call(apis.saslHandshake, handshakeVersion, { mechanism });
  if (handshake.errorCode !== 0) throw refused(address, explainHandshake(handshake, mechanism));
  let lifetimeMs = 0;
  const send = async (authBytes: Uint8Array): Promise<Uint8Array> => {
    const response = await client.call(apis.saslAuthenticate, version, { authBytes });
    if (response.errorCode !== 0) throw refused(address, response.errorMessage ?? `error ${response.errorCode}`);
    lifetimeMs = response.sessionLifetimeMs;
    return response.authBytes;
  };
  try {
    if ('authenticate' in login && login.authenticate !== undefined) await login.authenticate({ address, send });
    else await exchangeMessages(login as BuiltInCredentials, address, random, send);
  } catch (thrown) {
    // Any other error means that the broker failed to prove that it knows the password.
    throw thrown instanceof StreamBusError ? thrown : refused(address, toError(thrown).message, thrown);
  }
  return lifetimeMs;
}

async function exchangeMessages(
  login: BuiltInCredentials,
  address: string,
  random: Random,
  send: (authBytes: Uint8Array) => Promise<Uint8Array>,
): Promise<void> {
  // Loaded lazily, so that programs without SASL do not pay for it.
  const { exchangeClientMessages } = await import('@streambus/security');
  const credentials =
    login.mechanism === 'OAUTHBEARER'
      ? { token: await readToken(login.token, address) }
      : { user: login.username, password: login.password };
  await exchangeClientMessages(login.mechanism, credentials, randomUuid(random), send);
}

async function readToken(token: () => string | Promise<string>, address: string): Promise<string> {
  let value: unknown;
  try {
    value = await token();
  } catch (thrown) {
    const message = `cannot authenticate at ${address}: sasl.token threw: ${toError(thrown).message}`;
    // Retriable, because the token service may recover.
    throw new ClientError('CLIENT_LOGIN', message, { cause: thrown, retriable: true });
  }
  if (typeof value === 'string') return value;
  const message = `cannot authenticate at ${address}: sasl.token returned a value of type ${typeof value}, not a string`;
  throw new ClientError('CLIENT_LOGIN', message);
}

function explainHandshake(
  { errorCode, mechanisms }: { readonly errorCode: number; readonly mechanisms: readonly string[] },
  mechanism: string,
): string {
  if (errorCode === errorCodes.ILLEGAL_SASL_STATE || mechanisms.length === 0)
    return 'this port does not use authentication; omit the option sasl, or use a port with SASL';
  return `the mechanism ${mechanism} is not enabled; it has ${mechanisms.join(', ')}`;
}

function refused(address: string, why: string, cause?: unknown): ClientError {
  return new ClientError('CLIENT_LOGIN', `${address} refused authentication: ${why}`, { cause });
}
