import type { DelegationTokens } from '@streambus/handlers';
import type { MetadataState } from '@streambus/metadata';
import type { Clock, Disk, Logger, Random } from '@streambus/runtime';
import {
  createOAuthBearerExchange,
  createPlainExchange,
  createScramExchange,
  type TokenCheck,
} from '@streambus/security';
import type { LoginService } from '@streambus/server';
import type { BrokerConfig } from '@streambus/settings';
import { TokenUsers } from './delegation-tokens.ts';
import { StoredUsers } from './stored-users.ts';
import type { TokenConfig } from './token-validator.ts';

/** 18 bytes are 24 characters in base64, and cannot be guessed. */
const nonceBytes = 18;

export interface SaslServiceDependencies {
  /** The metadata of the cluster, which has the users. */
  state(): Pick<MetadataState, 'scramCredentials' | 'delegationTokens'>;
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

/** Creates the service that checks the clients of all listeners with SASL. */
export function createSaslService(
  config: Pick<
    BrokerConfig,
    'saslEnabledMechanisms' | 'connectionFailedAuthenticationDelayMs' | 'connectionsMaxReauthMs'
  > &
    TokenConfig,
  { state, delegationTokens, clock, random, logger, stopping, disk, files = disk }: SaslServiceDependencies,
): LoginService {
  const users = new StoredUsers(() => state().scramCredentials, { clock, random });
  const tokenUsers = new TokenUsers(delegationTokens, state, { clock, random });
  let loading: Promise<TokenCheck> | undefined;
  const loadTokenCheck = async (): Promise<TokenCheck> => {
    const { createTokenCheck } = await import('./token-validator.ts');
    return createTokenCheck(config, { clock, files, logger, stopping });
  };
  const checkToken: TokenCheck = async (token) => {
    loading ??= loadTokenCheck();
    return (await loading)(token);
  };
  return {
    mechanisms: config.saslEnabledMechanisms,
    failureDelayMs: config.connectionFailedAuthenticationDelayMs,
    maxSessionMs: config.connectionsMaxReauthMs,
    start(mechanism, client) {
      if (mechanism === 'OAUTHBEARER') return createOAuthBearerExchange(checkToken);
      if (mechanism === 'PLAIN') {
        return createPlainExchange((name, password) => users.checkPassword(name, password, client));
      }
      const nonce = Buffer.from(random.bytes(nonceBytes)).toString('base64');
      const scram = mechanism === 'SCRAM-SHA-512' ? 'SCRAM-SHA-512' : 'SCRAM-SHA-256';
      return createScramExchange({
        mechanism: scram,
        nonce,
        findUser: (name, isToken) => (isToken ? tokenUsers.find(name, scram) : users.find(name, scram)),
      });
    },
  };
}
