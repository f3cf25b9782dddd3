import { createHash, createHmac, pbkdf2 } from 'node:crypto';
import { promisify } from 'node:util';
import { checkArgument, is } from '@streambus/runtime';

/** The SCRAM mechanisms, strongest last. */
export const scramMechanisms = ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

/** One of {@link scramMechanisms}. */
export type ScramMechanism = (typeof scramMechanisms)[number];

/** The keys that a server stores instead of a password (RFC 5802, section 3). */
export interface ScramKeys {
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
}

/** The data that a server stores for one user and mechanism. */
export interface ScramCredential extends ScramKeys {
  readonly salt: Uint8Array;
  readonly iterations: number;
}

/** Returns the name of a mechanism's hash in `node:crypto`. */
export function scramHash(mechanism: ScramMechanism): 'sha256' | 'sha512' {
  checkArgument('mechanism', mechanism, is.oneOf(...scramMechanisms));
  return mechanism === 'SCRAM-SHA-256' ? 'sha256' : 'sha512';
}

/** Runs in Node's thread pool. */
const derive = promisify(pbkdf2);

/** Hashes a password for {@link scramKeys}. More iterations take longer, which also slows down password guessing. */
export function saltPassword(
  password: string,
  options: Pick<ScramCredential, 'salt' | 'iterations'> & { readonly mechanism: ScramMechanism },
): Promise<Uint8Array> {
  checkArgument('options', options, is.object);
  const { mechanism, salt, iterations } = options;
  const hash = scramHash(mechanism);
  return derive(password, salt, iterations, hash === 'sha256' ? 32 : 64, hash);
}

/**
 * Derives the stored keys from `Hi(password, salt, iterations)`, which is PBKDF2 with the mechanism's hash and its
 * length.
 */
export function scramKeys(mechanism: ScramMechanism, saltedPassword: Uint8Array): ScramKeys {
  checkArgument('saltedPassword', saltedPassword, is.bytes);
  const hash = scramHash(mechanism);
  const clientKey = createHmac(hash, saltedPassword).update('Client Key').digest();
  return {
    storedKey: createHash(hash).update(clientKey).digest(),
    serverKey: createHmac(hash, saltedPassword).update('Server Key').digest(),
  };
}

/**
 * The first bytes, in ASCII, of the salt of a credential that ends the earlier sessions of its user on StreamBus brokers.
 * As a part of the credential, it reaches every broker and mirror together with the new password.
 */
export const revokingSaltPrefix: string = '\0revoke\0';
