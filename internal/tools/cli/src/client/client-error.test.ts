import { protocolError } from '@streambus/client/tools';
import { errorCodes } from '@streambus/kafka';
import { describe, expect, it } from 'vitest';
import { CliError } from '../base/errors.ts';
import { toCliError } from './client-error.ts';

const connection = {
  clientId: 'c',
  bootstrapBrokers: ['a:1', 'b:2'],
  connectTimeout: 1,
  requestTimeout: 1,
};

const say = (error: unknown): string => toCliError(error, 'cannot do it', connection).message;

describe('what a Kafka client throws, in one line', () => {
  it('a response of the broker, however deep: its name and what to do', () => {
    const brokerError = protocolError('cannot write', errorCodes.NOT_ENOUGH_REPLICAS);
    const wrapped = new AggregateError([new AggregateError([brokerError], 'response')], 'failed');
    expect(say(wrapped)).toBe(
      'cannot do it: NOT_ENOUGH_REPLICAS: fewer replicas are in sync than min.insync.replicas requires',
    );
  });

  it('a response without advice: what the broker said', () => {
    const brokerError = protocolError('cannot change it', errorCodes.INVALID_CONFIG, 'retention.ms is\nsoon');
    expect(say(brokerError)).toBe('cannot do it: INVALID_CONFIG: retention.ms is soon');
  });

  it('no broker: where it was looked for, and how to start one', () => {
    const refused = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
    expect(say(new Error('outer', { cause: refused }))).toBe(
      'cannot do it: no Kafka broker responds at a:1,b:2 (connect ECONNREFUSED); start one with "streambus dev", or name another with --bootstrap',
    );
  });

  it('anything else: what was thrown', () => {
    expect(say(new TypeError('x is\nnot y'))).toBe('cannot do it: x is not y');
    expect(say('text')).toBe('cannot do it: a value that is not an error was thrown: text');
  });

  it('errors without a text: the code, or the kind', () => {
    const refused = Object.assign(new AggregateError([], ''), { code: 'ECONNREFUSED' });
    expect(say(refused)).toContain('no Kafka broker responds at a:1,b:2 (ECONNREFUSED)');
    expect(say(new AggregateError([new Error('')], ''))).toBe('cannot do it: Error');
    expect(say(new Error('outer', { cause: new Error('') }))).toBe('cannot do it: outer');
  });

  it('an error of the command itself stays as it is', () => {
    const own = new CliError('CLI_FAILED', 'line 2 has no key separator');
    expect(toCliError(own, 'cannot do it', connection)).toBe(own);
  });
});
