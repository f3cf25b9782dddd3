import type { DelegationTokens } from '@streambus/handlers';
import type { MetadataStore } from '@streambus/metadata';
import type { Clock, Disk, Logger, Random } from '@streambus/runtime';
import {
  createOAuthBearerExchange,
  createPlainExchange,
  createScramExchange,
  type SaslExchange,
  type TokenCheck,
} from '@streambus/security';
import type { LoginService } from '@streambus/server';
import { TokenUsers } from './delegation-tokens.ts';
import { Revocations } from './revocations.ts';
import { StoredUsers } from './stored-users.ts';
import type { TokenConfig } from './token-validator.ts';

/** 18 bytes are 24 characters in base64, and cannot be guessed. */
const nonceBytes = 18;

export interface SaslDependencies {
  /** The metadata of the cluster, which has the users. Not called before the first client authenticates. */
  store(): Pick<MetadataStore, 'state' | 'subscribe'>;
  /** Undefined if delegation tokens are switched off. */
  readonly delegationTokens: DelegationTokens | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly stopping: AbortSignal;
  readonly disk: Disk;
  /** The disk with the identity provider's keys, if they are in a file. Default: {@link disk}. */
  readonly files?: Disk;
}

export type SaslMechanisms = Required<Pick<LoginService, 'onRevoked' | 'start'>>;

export function createSaslMechanisms(config: TokenConfig, dependencies: SaslDependencies): SaslMechanisms {
  const { delegationTokens, clock, random, logger, stopping, disk, files = disk } = dependencies;
  const store = dependencies.store();
  const revocations = new Revocations(store, logger);
  const users = new StoredUsers(() => store.state.scramCredentials, { clock, random }, revocations);
  const tokenUsers = new TokenUsers(delegationTokens, () => store.state, { clock, random }, revocations);
  let loading: Promise<TokenCheck> | undefined;
  const loadTokenCheck = async (): Promise<TokenCheck> => {
    const { createTokenCheck } = await import('./token-validator.ts');
    return createTokenCheck(config, { clock, files, logger, stopping });
  };
  const checkToken: TokenCheck = async (token) => {
    loading ??= loadTokenCheck();
    return (await loading)(token);
  };
  const unlessRevoked = (exchange: SaslExchange): SaslExchange => ({
    async step(message) {
      const step = await exchange.step(message);
      if (step.outcome !== 'accepted' || !revocations.isRevoked(step.principal)) return step;
      return { outcome: 'refused', reason: 'the user was revoked meanwhile', user: step.principal.name };
    },
  });
  return {
    onRevoked: (principal, listener) => revocations.onRevoked(principal, listener),
    start(mechanism, client) {
      if (mechanism === 'OAUTHBEARER') return createOAuthBearerExchange(checkToken);
      if (mechanism === 'PLAIN')
        return unlessRevoked(createPlainExchange((name, password) => users.checkPassword(name, password, client)));
      const scram = mechanism === 'SCRAM-SHA-512' ? 'SCRAM-SHA-512' : 'SCRAM-SHA-256';
      const exchange = createScramExchange({
        mechanism: scram,
        nonce: Buffer.from(random.bytes(nonceBytes)).toString('base64'),
        findUser: (name, isToken) => (isToken ? tokenUsers.find(name, scram) : users.find(name, scram)),
      });
      return unlessRevoked(exchange);
    },
  };
}
