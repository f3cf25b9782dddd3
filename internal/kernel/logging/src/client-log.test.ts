import { KafkaError } from '@streambus/kafka';
import type { LogFields, Logger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createClientLog } from './client-log.ts';

type Line = readonly [level: string, fields: LogFields, message: string];

function setUp() {
  const lines: Line[] = [];
  const make = (context: LogFields): Logger => {
    const say = (level: string) => (fields: LogFields, message: string) =>
      void lines.push([level, { ...context, ...fields }, message]);
    return {
      debug: say('debug'),
      info: say('info'),
      warn: say('warn'),
      error: say('error'),
      child: (fields) => make({ ...context, ...fields }),
    };
  };
  const clock = createManualClock();
  return { ...createClientLog(make({}), clock), clock, lines };
}

describe('a client that fails in a loop', () => {
  it('is one line at once and one with the number a minute later, whatever its port is', async () => {
    const { logger, clock, lines } = setUp();
    for (let port = 1000; port < 9000; port += 1) logger.warn({ client: `10.0.0.9:${port}` }, 'closed a connection');
    expect(lines).toEqual([['warn', { client: '10.0.0.9:1000' }, 'closed a connection']]);
    await clock.advance(60_000);
    expect(lines.slice(1)).toEqual([['warn', { client: '10.0.0.9:8999', repeated: 7999 }, 'closed a connection']]);
  });

  it('is written at once again after a quiet minute', async () => {
    const { logger, clock, lines } = setUp();
    logger.warn({}, 'closed a connection');
    await clock.advance(60_000);
    logger.warn({}, 'closed a connection');
    expect(lines).toHaveLength(2);
  });

  it('does not hide another client, nor another reason', () => {
    const { logger, lines } = setUp();
    for (const client of ['10.0.0.1:1', '10.0.0.2:1', '10.0.0.1:2']) {
      logger.warn({ client }, 'closed a connection: a frame of 5 bytes');
      logger.warn({ client }, 'closed a connection: no such API');
    }
    expect(lines.map(([, { client }]) => client)).toEqual(['10.0.0.1:1', '10.0.0.1:1', '10.0.0.2:1', '10.0.0.2:1']);
  });

  it('that invents names fills neither the log nor the memory', async () => {
    const { logger, clock, lines } = setUp();
    for (let index = 0; index < 5000; index += 1) logger.warn({ topic: `no topic ${index}` }, 'cannot create a topic');
    expect(lines).toHaveLength(10);
    await clock.advance(60_000);
    expect(lines.at(-1)).toEqual(['warn', { topic: 'no topic 4999', repeated: 4990 }, 'cannot create a topic']);
  });

  it('with many different messages is counted under few of them', () => {
    const { logger, lines } = setUp();
    const letters = (index: number): string => index.toString(2).replaceAll('0', 'a').replaceAll('1', 'b');
    for (let index = 0; index < 5000; index += 1) logger.warn({}, letters(index));
    expect(lines.length).toBeLessThanOrEqual(210);
  });
});

describe('errors', () => {
  it('that are responses to the client have a reason and no stack trace; faults of the broker keep it', () => {
    const { logger, lines } = setUp();
    const fault = new TypeError('undefined is no function');
    logger.child({ api: 'Produce' }).warn({ err: new KafkaError('KAFKA_TRUNCATED', 'it ends early') }, 'refused');
    logger.error({ err: fault }, 'failed');
    expect(lines).toEqual([
      ['warn', { api: 'Produce', code: 'KAFKA_TRUNCATED', reason: 'it ends early' }, 'refused'],
      ['error', { err: fault }, 'failed'],
    ]);
  });
});

it('reports what was held back when it is closed, and needs no timer after that', () => {
  const { logger, clock, close, lines } = setUp();
  for (let index = 0; index < 3; index += 1) logger.info({ group: 'g' }, 'group rebalances');
  close();
  expect(lines.at(-1)).toEqual(['info', { group: 'g', repeated: 2 }, 'group rebalances']);
  expect(clock.pendingTimers).toBe(0);
});
