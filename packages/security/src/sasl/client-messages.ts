import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { checkArgument, checkResult, is } from '@streambus/runtime';
import { type ScramMechanism, saltPassword, scramHash, scramMechanisms } from './scram-credential.ts';

export type SaslMechanism = 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512' | 'OAUTHBEARER';

/** A user name and password, or a token. */
export type SaslCredentials = { readonly user: string; readonly password: string } | { readonly token: string };

/** Sends one SASL message, and resolves with the server's response to it. */
export type SendSaslMessage = (message: Uint8Array) => Promise<Uint8Array>;

/** Apache Kafka accepts 4096 to 16384. More than this would only keep the client busy. */
const iterations = { min: 4096, max: 1_000_000 };

/**
 * Runs the client's side of a SASL exchange. The caller has agreed on the mechanism with the server.
 *
 * @param nonce - ASCII without commas, which must never repeat
 * @throws Error if the server does not prove that it knows the password; the errors of `send`
 */
export async function exchangeClientMessages(
  mechanism: SaslMechanism,
  credentials: SaslCredentials,
  nonce: string,
  send: SendSaslMessage,
): Promise<void> {
  // A misspelled SCRAM mechanism must not send the password as it is.
  checkArgument('mechanism', mechanism, is.oneOf('PLAIN', ...scramMechanisms, 'OAUTHBEARER'));
  checkArgument('credentials', credentials, is.object);
  for (const name of 'token' in credentials ? ['token'] : ['user', 'password'])
    checkArgument(name, Reflect.get(credentials, name), is.string);
  checkArgument('nonce', nonce, is.string);
  checkArgument('send', send, is.function);
  const request: SendSaslMessage = async (message) => checkResult('send', await send(message), is.bytes);
  if ('token' in credentials) {
    // RFC 7628: an empty response means success. Anything else is an error, which the client must acknowledge.
    const response = await request(Buffer.from(`n,,\u0001auth=Bearer ${credentials.token}\u0001\u0001`));
    if (response.length > 0) await send(Buffer.from('\u0001'));
  } else if (mechanism === 'SCRAM-SHA-256' || mechanism === 'SCRAM-SHA-512') {
    await exchangeScram(mechanism, credentials, nonce, request);
  } else {
    await send(Buffer.from(`\0${credentials.user}\0${credentials.password}`));
  }
}

/** RFC 5802, section 3. */
async function exchangeScram(
  mechanism: ScramMechanism,
  { user, password }: { readonly user: string; readonly password: string },
  nonce: string,
  send: SendSaslMessage,
): Promise<void> {
  const hash = scramHash(mechanism);
  const hmac = (key: Uint8Array, text: string): Buffer => createHmac(hash, key).update(text).digest();
  const first = `n=${user.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${nonce}`;
  const challenge = Buffer.from(await send(Buffer.from(`n,,${first}`))).toString();
  const [, fullNonce = '', salt = '', count = ''] = /^r=([^,]+),s=([^,]+),i=(\d{1,9})(?:,|$)/.exec(challenge) ?? [];
  if (!fullNonce.startsWith(nonce) || fullNonce === nonce) throw new Error('the challenge of the server is invalid');
  const rounds = Number(count);
  if (rounds < iterations.min || rounds > iterations.max)
    throw new Error(`the server requires ${rounds} iterations; allowed: ${iterations.min} to ${iterations.max}`);
  const salted = await saltPassword(password, { mechanism, salt: Buffer.from(salt, 'base64'), iterations: rounds });
  const clientKey = hmac(salted, 'Client Key');
  const final = `c=biws,r=${fullNonce}`;
  const signed = `${first},${challenge},${final}`;
  const signature = hmac(createHash(hash).update(clientKey).digest(), signed);
  const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (signature[index] ?? 0)));
  const response = Buffer.from(await send(Buffer.from(`${final},p=${proof.toString('base64')}`)));
  const expected = Buffer.from(`v=${hmac(hmac(salted, 'Server Key'), signed).toString('base64')}`);
  if (response.length !== expected.length || !timingSafeEqual(response, expected))
    throw new Error('the server does not know the password, so it is not the right one');
}
