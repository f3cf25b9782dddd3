import { KafkaError } from '@streambus/kafka';
import { NetworkError } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { explainHandshake } from './connection-error.ts';

const malformed = new KafkaError('KAFKA_MALFORMED', 'the frame is too large');
const closed = (cause?: string) => new NetworkError('NETWORK_CLOSED', 'closed', { cause: cause && new Error(cause) });

it.each([
  ['expects TLS: set the option tls', malformed, { received: '\x15\x03\x03\x00\x02' }, 'CLIENT_TLS', false],
  ['is for other brokers', malformed, { received: 'SBTP\x02' }, 'CLIENT_UNREACHABLE', false],
  ['does not speak the Kafka protocol', malformed, { received: '220 m' }, 'CLIENT_UNREACHABLE', false],
  ['requires a client certificate', closed('tlsv13 alert certificate required'), { tls: {} }, 'CLIENT_TLS', true],
  ["does not trust the CA of the client's", closed('tlsv1 alert unknown ca'), { tls: {} }, 'CLIENT_TLS', true],
  ['closed the connection after the TLS handshake', closed(), { tls: {} }, 'CLIENT_UNREACHABLE', true],
  [
    'closed the connection after the TLS handshake; perhaps',
    closed(),
    { tls: { cert: 'x' } },
    'CLIENT_UNREACHABLE',
    true,
  ],
  ['closed the connection without a response', closed(), { tls: { cert: 'x', key: 'x' } }, 'CLIENT_UNREACHABLE', true],
])('says that a server %s', (text, cause, known, code, retriable) => {
  const error = explainHandshake('a:1', cause, { received: '', tls: undefined, timeoutMs: 5000, ...known });
  expect(error).toMatchObject({ code, retriable, message: expect.stringContaining(`a:1 ${text}`) });
});
