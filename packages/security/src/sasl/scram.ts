import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { checkArgument, checkFields, checkResult, conforms, is, isPromise } from '@streambus/runtime';
import { isPrincipal, type Principal } from '../principal/principal.ts';
import { refused, type SaslExchange, type SaslStep } from './exchange.ts';
import { type ScramCredential, type ScramMechanism, scramHash, scramMechanisms } from './scram-credential.ts';
import { type ClientFirstMessage, parseClientFinal, parseClientFirst } from './scram-messages.ts';

/** A user who can authenticate with SCRAM. */
export interface ScramUser {
  readonly credential: ScramCredential;
  readonly principal: Principal;
  /** When the credential expires, as Unix time in milliseconds; undefined if it never does. */
  readonly expiresMs?: number | undefined;
}

export interface ScramOptions {
  readonly mechanism: ScramMechanism;
  /** Printable ASCII without commas, at least 18 random bytes in base64. It must never repeat. */
  readonly nonce: string;
  /** @param isToken - the name is the id of a delegation token (KIP-48) */
  findUser(name: string, isToken: boolean): ScramUser | undefined | Promise<ScramUser | undefined>;
}

/** The first messages of the client and the server. The proof signs both. */
interface Challenge {
  readonly first: ClientFirstMessage;
  readonly serverFirst: string;
  readonly nonce: string;
  readonly user: ScramUser;
}

/** The server's side of SCRAM without channel binding (RFC 5802, RFC 7677). */
export function createScramExchange(options: ScramOptions): SaslExchange {
  checkFields('createScramExchange', options, {
    mechanism: is.oneOf(...scramMechanisms),
    nonce: is.nonEmptyString,
    findUser: is.function,
  });
  let challenge: Challenge | undefined;
  return {
    step(message) {
      checkArgument('message', message, is.bytes);
      if (challenge !== undefined) return verify(options.mechanism, challenge, message);
      const first = parseClientFirst(message);
      if (first === undefined) return refused('the first SCRAM message cannot be read');
      const { user: name, authorizationId } = first;
      if (authorizationId !== '' && authorizationId !== name)
        return refused('the authorization id is not the user', name);
      const begin = (user: ScramUser | undefined): SaslStep => {
        if (!user) return refused(`the user has no ${options.mechanism} credential`, name);
        checkResult('findUser', user, [
          () => conforms(user.credential, is.object) && conforms(user.principal, isPrincipal),
          '{ credential, principal } or undefined',
        ]);
        challenge = challengeOf(first, user, options.nonce);
        return { outcome: 'continue', reply: Buffer.from(challenge.serverFirst) };
      };
      const user = options.findUser(name, first.extensions.get('tokenauth') === 'true');
      return isPromise(user) ? user.then(begin) : begin(user);
    },
  };
}

function challengeOf(first: ClientFirstMessage, user: ScramUser, serverNonce: string): Challenge {
  const { salt, iterations } = user.credential;
  const nonce = first.nonce + serverNonce;
  return { first, user, nonce, serverFirst: `r=${nonce},s=${Buffer.from(salt).toString('base64')},i=${iterations}` };
}

function verify(mechanism: ScramMechanism, challenge: Challenge, message: Uint8Array): SaslStep {
  const { first, serverFirst, nonce, user } = challenge;
  const final = parseClientFinal(message);
  if (final === undefined) return refused('the final SCRAM message cannot be read', first.user);
  // librdkafka before 2.6.1, still used by Debian and kcat, repeats its own nonce. The proof signs that too.
  if (final.nonce !== nonce && final.nonce !== first.nonce + nonce)
    return refused('the final SCRAM message has another nonce', first.user);
  if (Buffer.from(final.channelBinding, 'base64').toString() !== first.gs2Header) {
    return refused('the final SCRAM message has another channel binding', first.user);
  }
  const hash = scramHash(mechanism);
  const { storedKey, serverKey } = user.credential;
  const signed = `${first.bare},${serverFirst},${final.withoutProof}`;
  const clientSignature = createHmac(hash, storedKey).update(signed).digest();
  if (final.proof.length !== clientSignature.length) return refused('wrong password', first.user);
  const clientKey = clientSignature.map((byte, index) => byte ^ (final.proof[index] ?? 0));
  if (!timingSafeEqual(createHash(hash).update(clientKey).digest(), storedKey)) {
    return refused('wrong password', first.user);
  }
  const serverSignature = createHmac(hash, serverKey).update(signed).digest('base64');
  return {
    outcome: 'accepted',
    reply: Buffer.from(`v=${serverSignature}`),
    principal: user.principal,
    expiresMs: user.expiresMs,
  };
}
