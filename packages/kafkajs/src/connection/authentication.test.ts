import { ClientError, type LoginExchange } from '@streambus/client/parts';
import { nodeClock } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { createLogger } from '../logging/create-logger.ts';
import type { KafkaConfig, Mechanism } from '../types/connection.ts';
import { loginOf } from './authentication.ts';

const refusal = new ClientError('CLIENT_LOGIN', 'the broker refused authentication');

/** Authenticates at a broker that refuses every message. */
function authenticate(sasl: NonNullable<KafkaConfig['sasl']>): Promise<void> {
  const login = loginOf(sasl, createLogger(nodeClock, undefined, undefined));
  const exchange: LoginExchange = { address: 'localhost:9092', send: () => Promise.reject(refusal) };
  return (login as { authenticate(exchange: LoginExchange): Promise<void> }).authenticate(exchange);
}

it('a failure of the token provider is retriable, and a missing token is not', async () => {
  const failing = () => Promise.reject(new Error('the token service is down'));
  await expect(authenticate({ mechanism: 'oauthbearer', oauthBearerProvider: failing })).rejects.toMatchObject({
    code: 'CLIENT_LOGIN',
    retriable: true,
  });
  const empty = async () => ({ value: '' });
  await expect(authenticate({ mechanism: 'oauthbearer', oauthBearerProvider: empty })).rejects.toMatchObject({
    retriable: false,
  });
});

it('a refusal of the broker stays final when a custom authenticator wraps it', async () => {
  const authenticationProvider: Mechanism['authenticationProvider'] = ({ saslAuthenticate }) => ({
    async authenticate() {
      await saslAuthenticate({ request: { encode: () => Buffer.alloc(4) } }).catch((cause) => {
        throw new Error('authentication failed', { cause });
      });
    },
  });
  await expect(authenticate({ mechanism: 'custom', authenticationProvider })).rejects.toBe(refusal);
});
