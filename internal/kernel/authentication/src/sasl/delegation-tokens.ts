import { type DelegationTokens, TokenSecrets } from '@streambus/handlers';
import type { DelegationToken, MetadataState } from '@streambus/metadata';
import type { Clock, Disk, Random } from '@streambus/runtime';
import { parsePrincipal, type ScramMechanism, type ScramUser } from '@streambus/security';
import type { BrokerConfig } from '@streambus/settings';
import { readPasswordFile } from './password-file.ts';
import { createCredential, type NamedCredential } from './password-hashing.ts';
import type { Revocations } from './revocations.ts';

const keyFile = 'delegation.token.secret.key.file';

/**
 * Reads the key for delegation tokens. Returns undefined if they are switched off.
 *
 * @throws ConfigError if the file cannot be read
 */
export async function openDelegationTokens(
  config: Pick<
    BrokerConfig,
    'delegationTokenSecretKeyFile' | 'delegationTokenMaxLifetimeMs' | 'delegationTokenExpiryTimeMs'
  >,
  files: Disk,
): Promise<DelegationTokens | undefined> {
  const { delegationTokenSecretKeyFile: path } = config;
  if (path === undefined) return undefined;
  return {
    secrets: new TokenSecrets(await readPasswordFile(files, keyFile, path)),
    maxLifetimeMs: config.delegationTokenMaxLifetimeMs,
    renewalMs: config.delegationTokenExpiryTimeMs,
  };
}

/** Kafka's iteration count for token credentials. Token secrets cannot be guessed, so more would add no protection. */
const iterations = 4096;
const saltBytes = 16;

/** Lets clients authenticate with delegation tokens: the user is the token's id, and the password its secret in base64. */
export class TokenUsers {
  readonly #tokens: DelegationTokens | undefined;
  readonly #state: () => Pick<MetadataState, 'delegationTokens'>;
  readonly #ports: { readonly clock: Clock; readonly random: Random };
  readonly #revocations: Pick<Revocations, 'track'>;
  /** Hundreds of clients may share a token, and computing a credential takes milliseconds. */
  readonly #credentials = new WeakMap<DelegationToken, Map<ScramMechanism, Promise<NamedCredential>>>();

  constructor(
    tokens: DelegationTokens | undefined,
    state: () => Pick<MetadataState, 'delegationTokens'>,
    ports: { readonly clock: Clock; readonly random: Random },
    revocations: Pick<Revocations, 'track'>,
  ) {
    this.#revocations = revocations;
    this.#tokens = tokens;
    this.#state = state;
    this.#ports = ports;
  }

  /** Returns the owner of a token that has not expired, with the credential of the token. */
  async find(tokenId: string, mechanism: ScramMechanism): Promise<ScramUser | undefined> {
    const secrets = this.#tokens?.secrets;
    const token = this.#state().delegationTokens.get(tokenId);
    const owner = token && parsePrincipal(token.owner);
    if (secrets === undefined || owner === undefined || token === undefined) return undefined;
    if (token.expiresMs <= this.#ports.clock.wallTimeMs()) return undefined;
    const known = this.#credentials.get(token) ?? new Map<ScramMechanism, Promise<NamedCredential>>();
    this.#credentials.set(token, known);
    const password = Buffer.from(secrets.secretOf(tokenId)).toString('base64');
    const credential =
      known.get(mechanism) ??
      createCredential(password, { mechanism, iterations, salt: this.#ports.random.bytes(saltBytes) });
    known.set(mechanism, credential);
    const principal = this.#revocations.track({ ...owner, tokenId });
    return { credential: await credential, principal, expiresMs: token.expiresMs };
  }
}
