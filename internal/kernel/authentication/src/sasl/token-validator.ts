import { reportIfProgrammingError, toError } from '@streambus/runtime';
import type { TokenCheck } from '@streambus/security';
import type { BrokerConfig } from '@streambus/settings';
import { KeySet, type KeySetDependencies, rethrowAsInputError } from './jwks.ts';

export type TokenConfig = Pick<
  BrokerConfig,
  | 'saslOauthbearerJwksEndpointUrl'
  | 'saslOauthbearerJwksEndpointRefreshMs'
  | 'saslOauthbearerExpectedIssuer'
  | 'saslOauthbearerExpectedAudience'
  | 'saslOauthbearerClockSkewSeconds'
  | 'saslOauthbearerSubClaimName'
>;

/**
 * Only public-key algorithms are accepted: with a shared secret, any party that can verify a token could also forge
 * one.
 */
const algorithms = [
  'RS256',
  'RS384',
  'RS512',
  'PS256',
  'PS384',
  'PS512',
  'ES256',
  'ES384',
  'ES512',
  'EdDSA',
  'Ed25519',
];

/** Creates the check of JSON Web Tokens (RFC 7519). The library for it is loaded with the first token. */
export function createTokenCheck(config: TokenConfig, dependencies: Omit<KeySetDependencies, 'parse'>): TokenCheck {
  let loading: Promise<{ readonly jose: typeof import('jose'); readonly keys: KeySet }> | undefined;
  const load = async () => {
    const jose = await import('jose');
    const options = {
      url: config.saslOauthbearerJwksEndpointUrl ?? '',
      refreshMs: config.saslOauthbearerJwksEndpointRefreshMs,
    };
    return { jose, keys: new KeySet(options, { ...dependencies, parse: jose.createLocalJWKSet }) };
  };
  return async (token) => {
    loading ??= load();
    const { jose, keys } = await loading;
    const subject = config.saslOauthbearerSubClaimName;
    // This reports a bug of the key set before it passes through jose, whose errors count as input errors.
    const findKey: KeySet['find'] = (header, signed) =>
      keys.find(header, signed).catch((thrown: unknown) => {
        reportIfProgrammingError(thrown);
        throw thrown;
      });
    try {
      const options = {
        algorithms,
        issuer: config.saslOauthbearerExpectedIssuer ?? '',
        audience: (config.saslOauthbearerExpectedAudience ?? '').split(','),
        clockTolerance: config.saslOauthbearerClockSkewSeconds,
        currentDate: new Date(dependencies.clock.wallTimeMs()),
        requiredClaims: ['exp', 'iat', subject],
      };
      const { payload } = await jose.jwtVerify(token, findKey, options).catch(rethrowAsInputError);
      const name = payload[subject];
      if (typeof name !== 'string' || name === '')
        return { problem: `the claim ${subject} of the token is not a name` };
      return { principal: { type: 'User', name }, expiresMs: (payload.exp ?? 0) * 1000 };
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return { problem: `the token is not accepted: ${toError(thrown).message}` };
    }
  };
}
