import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import { apis } from '@streambus/kafka';
import type { Command } from './command.ts';
import type { Connection, NoResponse } from './connection.ts';
import { type Json, textAt } from './json.ts';

type Login = Pick<Extract<Command, { readonly kind: 'login' }>, 'mechanism' | 'user' | 'password'>;

/** The hashes of SCRAM's mechanisms, as Node names them. */
const hashes = new Map([
  ['SCRAM-SHA-256', 'sha256'],
  ['SCRAM-SHA-512', 'sha512'],
]);

/** Logs a connection in, and tells the result as recordings have it: `authenticated`, `errorCode 58`, `handshake errorCode 33`. */
export async function logIn(connection: Connection, login: Login): Promise<string> {
  const { mechanism, user, password } = login;
  await connection.send(apis.saslHandshake, 1, { mechanism }, 'interactions', true);
  const handshake = await connection.receive();
  if (typeof handshake === 'string') return handshake;
  const errorCode = textAt(handshake.response, 'errorCode');
  if (errorCode !== '0') return `handshake errorCode ${errorCode}`;
  const hash = hashes.get(mechanism);
  if (hash !== undefined) return exchangeScram(connection, hash, login);
  return outcomeOf(await authenticate(connection, `\0${user}\0${password}`));
}

/** RFC 5802, written apart from the product's own SCRAM, so that one mistake is not made twice. */
async function exchangeScram(connection: Connection, hash: string, { user, password }: Login): Promise<string> {
  const hmac = (key: Uint8Array, text: string): Buffer => createHmac(hash, key).update(text).digest();
  const first = `n=${user},r=${randomBytes(18).toString('base64')}`;
  const challenge = await authenticate(connection, `n,,${first}`);
  if (outcomeOf(challenge) !== 'authenticated') return outcomeOf(challenge);
  const serverFirst = textOf(challenge);
  const [, nonce = '', salt = '', iterations = ''] = /^r=([^,]*),s=([^,]*),i=(\d+)$/.exec(serverFirst) ?? [];
  const salted = saltPassword(hash, password, Buffer.from(salt, 'base64'), Number(iterations));
  const clientKey = hmac(salted, 'Client Key');
  const last = `c=biws,r=${nonce}`;
  const signed = `${first},${serverFirst},${last}`;
  const signature = hmac(createHash(hash).update(clientKey).digest(), signed);
  const proof = clientKey.map((byte, index) => byte ^ (signature[index] ?? 0));
  const verdict = await authenticate(connection, `${last},p=${Buffer.from(proof).toString('base64')}`);
  if (outcomeOf(verdict) !== 'authenticated') return outcomeOf(verdict);
  const serverSignature = hmac(hmac(salted, 'Server Key'), signed).toString('base64');
  return textOf(verdict) === `v=${serverSignature}` ? 'authenticated' : 'wrong server signature';
}

/** The salted password of SCRAM, which is what AlterUserScramCredentials takes. */
export function saltPassword(hash: string, password: string, salt: Uint8Array, iterations: number): Buffer {
  return pbkdf2Sync(password, salt, iterations, hash === 'sha512' ? 64 : 32, hash);
}

type Received = { readonly response: Json } | NoResponse;

async function authenticate(connection: Connection, message: string): Promise<Received> {
  const authBytes = Buffer.from(message).toString('base64');
  await connection.send(apis.saslAuthenticate, 2, { authBytes }, 'interactions', true);
  return connection.receive();
}

function outcomeOf(received: Received): string {
  if (typeof received === 'string') return received;
  const errorCode = textAt(received.response, 'errorCode');
  return errorCode === '0' ? 'authenticated' : `errorCode ${errorCode}`;
}

function textOf(received: Received): string {
  return typeof received === 'string' ? '' : Buffer.from(textAt(received.response, 'authBytes'), 'base64').toString();
}
