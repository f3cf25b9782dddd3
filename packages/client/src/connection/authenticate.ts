import { apis, errorCodes, errorNameOf, type ProtocolClient } from '@streambus/kafka';
import { type Clock, type Random, randomUuid, StreamBusError, type Timer, toError } from '@streambus/runtime';
import { ClientError } from '../support/errors/client-error.ts';
import type { Login } from '../support/options/connect-options.ts';
import { ConnectionError } from './connection-error.ts';

/** After version 0 of the handshake, SASL messages are sent without SaslAuthenticate. */
const handshakeVersion = 1;

type BuiltInCredentials = Exclude<Login, { readonly authenticate: unknown }>;

export interface AuthenticateOptions {
  readonly address: string;
  readonly login: Login;
  /** The SaslAuthenticate version. */
  readonly version: number;
  /** The limit on each step of the exchange, which may call the application. */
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
export async function authenticate(client: ProtocolClient, options: AuthenticateOptions): Promise<number> {
  const { address, login, timeoutMs, clock } = options;
  const failed = (why: string): ClientError =>
    new ClientError('CLIENT_LOGIN', `cannot authenticate at ${address}: ${why}`, { retriable: true });
  const callback = ['authenticate', 'token'].find((name) => Reflect.get(login, name) !== undefined);
  const suspect = callback === undefined ? 'the broker' : `sasl.${callback} or the broker`;
  const ended = Promise.withResolvers<never>();
  const startTimer = (): Timer =>
    clock.setTimer(timeoutMs, () => ended.reject(failed(`${suspect} has not responded within ${timeoutMs} ms`)));
  let timer: Timer | undefined = startTimer();
  const onResponse = (): void => {
    timer?.cancel();
    timer &&= startTimer();
  };
  // An in-flight request fails with a more specific error, so give that error one turn to arrive first.
  void client.closed.then(() => timer && clock.nextTurn(() => ended.reject(failed('the connection was closed'))));
  try {
    return await Promise.race([exchange(client, options, onResponse), ended.promise]);
  } finally {
    timer.cancel();
    timer = undefined;
  }
}

async function exchange(
  client: ProtocolClient,
  { address, login, random, version }: AuthenticateOptions,
  onResponse: () => void,
): Promise<number> {
  const { mechanism } = login;
  const handshake = await client.call(apis.saslHandshake, handshakeVersion, { mechanism });
  if (handshake.errorCode !== 0) throw refusedMechanism(address, mechanism, handshake);
  onResponse();
  let lifetimeMs = 0;
  const send = async (authBytes: Uint8Array): Promise<Uint8Array> => {
    const response = await client.call(apis.saslAuthenticate, version, { authBytes });
    if (response.errorCode !== 0) throw refusedCredentials(address, response);
    onResponse();
    lifetimeMs = response.sessionLifetimeMs;
    return response.authBytes;
  };
  try {
    if ('authenticate' in login && login.authenticate !== undefined) await login.authenticate({ address, send });
    else await exchangeMessages(login as BuiltInCredentials, address, random, send);
  } catch (thrown) {
    // Any other error means that the broker failed to prove that it knows the password.
    throw thrown instanceof StreamBusError
      ? thrown
      : new ClientError('CLIENT_LOGIN', refusal(address, toError(thrown).message), { cause: thrown });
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

function refusedMechanism(
  address: string,
  mechanism: string,
  { errorCode, mechanisms }: { readonly errorCode: number; readonly mechanisms: readonly string[] },
): ClientError {
  if (errorCode === errorCodes.ILLEGAL_SASL_STATE || mechanisms.length === 0) {
    const message = `${address} does not use SASL: omit the option sasl, or use the port of a listener with SASL`;
    return new ConnectionError('CLIENT_LOGIN', message, { problem: 'hasNoSasl' });
  }
  const message = `${address} does not support ${mechanism}; it supports ${mechanisms.join(', ')}`;
  return new ConnectionError('CLIENT_LOGIN', message, { problem: 'otherMechanism', mechanisms });
}

function refusedCredentials(
  address: string,
  { errorCode, errorMessage }: { readonly errorCode: number; readonly errorMessage: string | null },
): ClientError {
  const message = refusal(address, errorMessage ?? errorNameOf(errorCode));
  return errorCode === errorCodes.SASL_AUTHENTICATION_FAILED
    ? new ConnectionError('CLIENT_LOGIN', message, { problem: 'wrongCredentials' })
    : new ClientError('CLIENT_LOGIN', message);
}

function refusal(address: string, why: string): string {
  return `${address} refused authentication: ${why}`;
}
