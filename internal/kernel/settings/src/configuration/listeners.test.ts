import { describe, expect, it } from 'vitest';
import { assignmentsLayer, environmentLayer } from './layers.ts';
import { clientListenersOf } from './listeners.ts';
import { resolveConfig } from './resolve.ts';

const listenersOf = (...assignments: readonly string[]) => {
  const listeners = clientListenersOf(resolveConfig([assignmentsLayer(assignments)]).config);
  return listeners.map(({ name, protocol, listen, advertise }) => ({ name, protocol, listen, advertise }));
};
const at = (host: string, port: number) => ({ host, port });

describe('listeners', () => {
  it('have the names, protocols and advertised addresses of Kafka’s settings', () => {
    const map = 'listener.security.protocol.map=inside:PLAINTEXT,OUTSIDE:SASL_PLAINTEXT';
    const settings = [
      'listen.insecure=true',
      'listeners=INSIDE://127.0.0.1:9092, outside://:9094,SASL_PLAINTEXT://[::1]:0',
      'advertised.listeners=OUTSIDE://broker-1.example:19094',
    ];
    expect(listenersOf(map, ...settings)).toEqual([
      { name: 'INSIDE', protocol: 'PLAINTEXT', listen: at('127.0.0.1', 9092), advertise: at('127.0.0.1', 9092) },
      {
        name: 'OUTSIDE',
        protocol: 'SASL_PLAINTEXT',
        listen: at('0.0.0.0', 9094),
        advertise: at('broker-1.example', 19094),
      },
      { name: 'SASL_PLAINTEXT', protocol: 'SASL_PLAINTEXT', listen: at('::1', 0), advertise: at('::1', 0) },
    ]);
  });

  it.each([
    ['kafka.listen=127.0.0.1:7000', undefined],
    ['listeners=127.0.0.1:7000', undefined],
    ['kafka.listen=127.0.0.1:7000 kafka.advertise=a.example:1', at('a.example', 1)],
    ['kafka.listen=127.0.0.1:7000 advertised.listeners=PLAINTEXT://a.example:1', at('a.example', 1)],
    ['listeners=127.0.0.1:7000 advertised.listeners=a.example:1', at('a.example', 1)],
  ])('can be one, in the short form: %s', (settings, advertise) => {
    const listen = at('127.0.0.1', 7000);
    expect(listenersOf(...settings.split(' '))).toEqual([
      { name: 'PLAINTEXT', protocol: 'PLAINTEXT', listen, advertise },
    ]);
  });

  it('can be set by the environment', () => {
    const layer = environmentLayer({ STREAMBUS_LISTENERS: 'PLAINTEXT://127.0.0.1:1' });
    expect(clientListenersOf(resolveConfig([layer]).config)).toMatchObject([{ listen: at('127.0.0.1', 1) }]);
  });

  it.each([
    ['listeners=PLAINTEXT://0.0.0.0:9092', /allowed: advertised\.listeners=PLAINTEXT:\/\/HOST:9092 with a host/],
    ['listeners=PLAINTEXT://:9092', /stands for every address of this machine/],
    [
      'listeners=PLAINTEXT://a:9092 advertised.listeners=PLAINTEXT://[::]:9092',
      /^advertised\.listeners has PLAINTEXT:\/\/\[::\]:9092, which stands for every address/,
    ],
    ['listeners=OUTSIDE://a:9092', /OUTSIDE:\/\/a:9092, whose protocol is unknown; .* such as OUTSIDE:PLAINTEXT$/],
    [
      'listeners=PLAINTEXT://a:9092 advertised.listeners=OUTSIDE://a:9092',
      /^advertised\.listeners has OUTSIDE:\/\/a:9092, and there is no such listener; allowed: PLAINTEXT$/,
    ],
    ['listeners=PLAINTEXT://a:9092,SASL_PLAINTEXT://a:9092', /are the same; allowed: two ports$/],
    ['listeners=PLAINTEXT://a:9092 kafka.listen=a:1', /^kafka\.listen=a:1 and listeners=.* are both set/],
    ['listeners=PLAINTEXT://a:9092 kafka.advertise=a:1', /^kafka\.advertise=a:1 and listeners=.* are both set/],
    ['listeners=PLAINTEXT://a:1,PLAINTEXT://a:2', /^listeners is .* allowed: .* each NAME once/],
    ['listeners=PLAINTEXT://a:1,b:2', /^listeners is .* allowed: /],
    ['listeners=PLAINTEXT://a', /^listeners is .* allowed: /],
    ['listeners=', /^listeners is "" .* allowed: /],
    ['advertised.listeners=PLAINTEXT://a:0', /ports from 1 to 65535/],
    ['listener.security.protocol.map=A:KERBEROS', /protocols are PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL/],
    ['listener.security.protocol.map=A:PLAINTEXT,a:PLAINTEXT', /each NAME once/],
  ])('are refused: %s', (settings, message) => {
    expect(() => listenersOf('listen.insecure=true', ...settings.split(' '))).toThrow(message);
  });
});
