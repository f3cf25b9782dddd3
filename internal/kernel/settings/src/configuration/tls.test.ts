import { describe, expect, it } from 'vitest';
import { fileLayer } from '../files/file-layer.ts';
import { assignmentsLayer, environmentLayer } from './layers.ts';
import { clientListenersOf } from './listeners.ts';
import { makeBrokerConfig, resolveConfig, secretVariablesOf, settingsOf } from './resolve.ts';
import { storesOf, tlsOfListener } from './tls.ts';

const listeners = 'listeners=INSIDE://10.0.0.1:9092,OUTSIDE://10.0.0.1:9094';
const protocols = 'listener.security.protocol.map=INSIDE:SSL,OUTSIDE:SASL_SSL';
const base = [listeners, protocols, 'ssl.keystore.location=/own.pem', 'ssl.truststore.location=/ca.pem'];

function resolve(...assignments: readonly string[]) {
  return resolveConfig([assignmentsLayer([...base, ...assignments])]).config;
}

describe('TLS of listeners', () => {
  it('has values for all listeners and for one', () => {
    const config = resolve('listener.name.outside.ssl.keystore.location=/outside.p12', 'ssl.client.auth=required');
    const [inside, outside] = clientListenersOf(config).map((listener) => {
      const tls = tlsOfListener(config, listener);
      return tls && { clientAuth: tls.clientAuth, keyStore: storesOf(tls).keyStore };
    });
    expect(inside).toMatchObject({ clientAuth: 'required', keyStore: { from: { path: '/own.pem' } } });
    expect(outside).toMatchObject({
      // With a login, as in Kafka, only a listener's own value asks for certificates.
      clientAuth: 'none',
      keyStore: {
        from: { path: '/outside.p12' },
        settings: { from: 'listener.name.outside.ssl.keystore.location', password: 'ssl.keystore.password' },
      },
    });
  });

  it('needs no listen.insecure where clients are known', () => {
    expect(resolve('ssl.client.auth=required')).toBeDefined();
    const missing = 'is reachable from other machines, without';
    expect(() => resolve()).toThrow(`listeners=10.0.0.1:9092 ${missing} authentication; allowed`);
    expect(() => resolve('listener.security.protocol.map=INSIDE:SASL_PLAINTEXT,OUTSIDE:SASL_SSL')).toThrow(
      `listeners=10.0.0.1:9092 ${missing} TLS; allowed`,
    );
  });

  it.each([
    [['listeners=SSL://a:1'], /^the listener SSL has TLS and no certificate; allowed: ssl\.keystore\.location=FILE/],
    [
      ['listeners=SSL://a:1', 'ssl.keystore.location=/a', 'ssl.client.auth=requested'],
      /^ssl\.client\.auth=requested .* allowed: ssl\.truststore\.location=FILE/,
    ],
    [
      ['listener.name.outsied.ssl.client.auth=none'],
      /^listener\.name\.outsied\.\* is set, and there is no such listener/,
    ],
    [
      ['listener.name.outside.num.partitions=1'],
      /^listener\.name\.outside\.num\.partitions .* is not a configuration key/,
    ],
    [['ssl.principal.mapping.rules=^CN=(.*)$'], /allowed: a comma-separated list of RULE:PATTERN/],
  ])('refuses %s', (assignments, message) => {
    expect(() => resolveConfig([assignmentsLayer(['listen.insecure=true', ...assignments])])).toThrow(message);
  });
});

describe('secrets', () => {
  const password = 'one two three';
  const environment = {
    STREAMBUS_SSL_KEY_PASSWORD: password,
    STREAMBUS_LISTENER_NAME_OUTSIDE_SSL_KEYSTORE_PASSWORD: password,
  };
  const { config, entries } = resolveConfig([
    assignmentsLayer([...base, 'listen.insecure=true']),
    environmentLayer(environment),
    fileLayer('a.json', JSON.stringify({ 'ssl.truststore.password': password })),
  ]);

  it('come from the environment and files, and are shown nowhere', () => {
    expect(config.sslKeyPassword?.reveal()).toBe(password);
    expect(config.listenerSettings?.['OUTSIDE']?.sslKeystorePassword?.reveal()).toBe(password);
    expect(config.sslTruststorePassword?.reveal()).toBe(password);
    expect(JSON.stringify([config, entries])).not.toContain(password);
    expect(`${config.sslKeyPassword}`).toBe('[hidden]');
  });

  it('reach other processes by their environment, not by arguments', () => {
    expect(settingsOf(config).join()).not.toContain(password);
    expect(secretVariablesOf(config)).toEqual({ ...environment, STREAMBUS_SSL_TRUSTSTORE_PASSWORD: password });
    expect(makeBrokerConfig(config)).toEqual(config);
  });

  it('are refused in arguments, and not repeated in errors', () => {
    expect(() => assignmentsLayer([`ssl.key.password=${password}`])).toThrow(
      '--set ssl.key.password would show the secret to other users of this machine; allowed: STREAMBUS_SSL_KEY_PASSWORD in the environment, or a configuration file',
    );
    const wrong = fileLayer('a.json', '{"ssl.key.password": 12345}');
    expect(() => resolveConfig([wrong])).toThrow(/^ssl\.key\.password is \[hidden\] \(file a\.json\)/);
  });
});
