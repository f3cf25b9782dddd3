import { apis, errorCodes, type ProtocolClient } from '@streambus/kafka';
import { type Random, randomUuid, StreamBusError, toError } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import type { Login } from '../options/connect-options.ts';

/** After version 0 of the handshake, SASL messages are sent without SaslAuthenticate. */
const handshakeVersion = 1;

/**
 * Authenticates a connection with SASL.
 *
 * @param version - the SaslAuthenticate version
 * @returns the session lifetime in milliseconds; 0 if it lasts as long as the connection
 * @throws ClientError `CLIENT_LOGIN`; NetworkError when the connection closes
 */
export async function logIn(
  client: ProtocolClient,
  address: string,
  login: Login,
  random: Random,
  version: number,
): Promise<number> {
  const { mechanism } = login;
  const handshake = await client.call(apis.saslHandshake, handshakeVersion, { mechanism });
  if (handshake.errorCode !== 0) throw refused(address, explainHandshake(handshake, mechanism));
  let lifetimeMs = 0;
  const send = async (authBytes: Uint8Array): Promise<Uint8Array> => {
    const answer = await client.call(apis.saslAuthenticate, version, { authBytes });
    if (answer.errorCode !== 0) throw refused(address, answer.errorMessage ?? `error ${answer.errorCode}`);
    lifetimeMs = answer.sessionLifetimeMs;
    return answer.authBytes;
  };
  try {
    if ('authenticate' in login) await login.authenticate({ address, send });
    else await exchangeMessages(login, address, random, send);
  } catch (thrown) {
    // Any other error means that the broker failed to prove that it knows the password.
    throw thrown instanceof StreamBusError ? thrown : refused(address, toError(thrown).message, thrown);
  }
  return lifetimeMs;
}

async function exchangeMessages(
  login: Exclude<Login, { readonly authenticate: unknown }>,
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
  try {
    return await token();
  } catch (thrown) {
    const message = `cannot authenticate at ${address}: sasl.token threw: ${toError(thrown).message}`;
    // The service that issues tokens may be back soon.
    throw new ClientError('CLIENT_LOGIN', message, { cause: thrown, retriable: true });
  }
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
