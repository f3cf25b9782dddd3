import type { ShareConsumerOptions } from '@streambus/client';
import { expect, it } from 'vitest';
import { ShareConsumer } from './share-consumer.ts';

const valid = { brokers: ['localhost:9092'], groupId: 'mailers', topics: ['mails'] };

it.for<[string, object, string]>([
  ['a mistyped option', { ...valid, topic: 'mails' }, 'ShareConsumer has no option topic; did you mean topics?'],
  [
    'no brokers',
    { groupId: 'g', topics: ['t'] },
    'brokers of ShareConsumer is missing; allowed: an array of HOST:PORT addresses',
  ],
  ['an address without a port', { ...valid, brokers: ['localhost'] }, 'brokers of ShareConsumer is ["localhost"]'],
  ['a topic that is no list', { ...valid, topics: 'mails' }, 'topics of ShareConsumer is "mails"; allowed: an array'],
  ['a delay that is negative', { ...valid, retryDelayMs: -1 }, 'retryDelayMs of ShareConsumer is -1; allowed: '],
])('refuses %s', ([, options, message]) => {
  expect(() => new ShareConsumer(options as ShareConsumerOptions)).toThrow(message);
});

it('refuses a login without showing its password', () => {
  const sasl = { mechanism: 'scram', username: 'ann', password: 'secret' };
  const make = () => new ShareConsumer({ ...valid, sasl } as unknown as ShareConsumerOptions);
  expect(make).toThrow('sasl of ShareConsumer is invalid; allowed: { mechanism, username, password }');
  expect(make).not.toThrow('secret');
});
