import { connect, type JobTransaction, type LiveTable, type ProcessingTransaction } from '@streambus/client';
import { Kafka, type Transaction } from '@streambus/kafkajs';
import { expect, expectTypeOf, it } from 'vitest';
import { routines } from '../src/sick/clients/calls.ts';
import { consumers } from '../src/sick/clients/consumers.ts';
import { summarize } from '../src/sick/incident/delays.ts';

/** The methods that no routine and no consumer calls, by the reason. */
const exempt = {
  'is part of the steady load': ['queue.work'],
  'waits for the preferred leader, which may be the sick broker': ['admin.electLeaders'],
  'hashes the password on another thread, in real time': ['admin.setPassword'],
  'is for the outbox, and sends the requests of queue.add': ['queue.openSequence'],
  'sends no request': [
    'cluster.queue',
    'queue.expectJob',
    ...(['table.get', 'table.has', 'table.keys', 'table.values', 'table.entries', 'table.status'] as const),
    ...(['kafkajs.admin.on', 'kafkajs.producer.on', 'kafkajs.consumer.on'] as const),
    ...(['kafkajs.admin.logger', 'kafkajs.producer.logger', 'kafkajs.consumer.logger'] as const),
    ...([
      'kafkajs.consumer.pause',
      'kafkajs.consumer.paused',
      'kafkajs.consumer.resume',
      'kafkajs.consumer.seek',
    ] as const),
    ...(['kafkajs.producer.isIdempotent', 'kafkajs.transaction.isActive'] as const),
  ],
} as const;

type Methods<Prefix extends string, T> = {
  [Name in keyof T & string]: T[Name] extends (...parameters: never) => unknown ? `${Prefix}.${Name}` : never;
}[keyof T & string];
type KeysOfEach<T> = T extends unknown ? keyof T : never;
type WithoutRemark<Name> = Name extends `${infer Method},${string}` ? Method : Name;
type Listed =
  | WithoutRemark<KeysOfEach<(typeof routines)[keyof typeof routines] | typeof consumers>>
  | (typeof exempt)[keyof typeof exempt][number];

function methodsOf(object: object): string[] {
  const names = [object, Object.getPrototypeOf(object)].flatMap((owner) => Object.getOwnPropertyNames(owner));
  return names.filter((name) => !(name in Object.prototype) && typeof Reflect.get(object, name) === 'function');
}

it('every method of the client and the adapter is called while a broker is sick, or has a reason', async () => {
  // Neither connects before its first call.
  await using cluster = connect('127.0.0.1:1');
  const kafka = new Kafka({ brokers: ['127.0.0.1:1'] });
  const methods = Object.entries({
    cluster,
    admin: cluster.admin,
    queue: cluster.queue('jobs'),
    'kafkajs.admin': kafka.admin(),
    'kafkajs.producer': kafka.producer(),
    'kafkajs.consumer': kafka.consumer({ groupId: 'group' }),
  }).flatMap(([prefix, object]) => methodsOf(object).map((name) => `${prefix}.${name}`));
  const called = [...Object.values(routines), consumers].flatMap(Object.keys).map((name) => name.split(',')[0]);
  const listed = new Set([...called, ...Object.values(exempt).flat()]);
  expect(methods).toEqual(expect.arrayContaining(['cluster.send', 'admin.lag', 'queue.add', 'kafkajs.producer.send']));
  expect(methods.filter((method) => !listed.has(method))).toEqual([]);

  // Tables and transactions exist only with a cluster, so the compiler lists their methods.
  type Declared =
    | Methods<'table', LiveTable<string, string>>
    | Methods<'transaction', ProcessingTransaction & JobTransaction>
    | Methods<'kafkajs.transaction', Transaction>;
  expectTypeOf<Exclude<Declared, Listed>>().toBeNever();
});

it('a call that the fault interrupts counts as the longest, and does not raise the settled bound', () => {
  const [cold, healthy, interrupted, late] = [
    { beganMs: 0, tookMs: 900 },
    { beganMs: 1000, tookMs: 30 },
    { beganMs: 1999, tookMs: Infinity },
    { beganMs: 3000, tookMs: 95 },
  ];
  const phases = { healthyFromMs: 1000, beginsAtMs: 2000, endsAtMs: 4000 };
  expect(summarize([cold, healthy, interrupted, late], phases)).toEqual({
    longest: interrupted,
    settled: late,
    settledBoundMs: 90,
  });
  expect(summarize([cold], phases)).toEqual({ longest: undefined, settled: undefined, settledBoundMs: 50 });
});
