import type { SaslExchange } from '@streambus/security';
import type { LoginService } from '@streambus/server';
import type { BrokerConfig } from '@streambus/settings';
import type { SaslDependencies, SaslMechanisms } from './sasl-mechanisms.ts';
import type { TokenConfig } from './token-validator.ts';

export type SaslService = LoginService & SaslMechanisms;

/** Creates the service that checks the clients of all listeners with SASL. The first of them loads the mechanisms. */
export function createSaslService(
  config: Pick<
    BrokerConfig,
    'saslEnabledMechanisms' | 'connectionFailedAuthenticationDelayMs' | 'connectionsMaxReauthMs'
  > &
    TokenConfig,
  dependencies: SaslDependencies,
): SaslService {
  let loaded: SaslMechanisms | undefined;
  const load = async (): Promise<SaslMechanisms> => {
    const { createSaslMechanisms } = await import('./sasl-mechanisms.ts');
    loaded ??= createSaslMechanisms(config, dependencies);
    return loaded;
  };
  return {
    mechanisms: config.saslEnabledMechanisms,
    failureDelayMs: config.connectionFailedAuthenticationDelayMs,
    maxSessionMs: config.connectionsMaxReauthMs,
    onRevoked: (principal, listener) => loaded?.onRevoked(principal, listener) ?? (() => {}),
    start(mechanism, client) {
      let exchange: SaslExchange | undefined;
      return {
        async step(message) {
          exchange ??= (loaded ?? (await load())).start(mechanism, client);
          return exchange.step(message);
        },
      };
    },
  };
}
