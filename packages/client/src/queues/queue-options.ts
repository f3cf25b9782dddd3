import { isObject } from '@streambus/runtime';
import { countRule, functionRule, millisecondsRule } from '../handlers/handler-options.ts';
import { invalid } from '../support/errors/client-error.ts';
import { checkOptions, hasMethods, type OptionRule, show, signalRule } from '../support/options/option-rules.ts';
import type {
  AddOptions,
  BackoffOptions,
  JobRetryOptions,
  QueueOptions,
  QueueWorkOptions,
  RateLimit,
  ScheduleTiming,
} from './queue.ts';

type Rules<Options> = { readonly [Name in keyof Options]-?: OptionRule };

/** The number of attempts is an int16 on the wire. */
export const attemptsLimit = 32_767;
export const longestBackoffMs: number = 366 * 86_400_000;
const maxIdBytes = 255;
/** As milliseconds this is in 1973, so a lower time is surely in seconds. */
const earliestUnixMs = 1e11;
/** The end of the range of a Date. */
const latestUnixMs = 8.64e15;

const booleanRule: OptionRule = { allowed: 'true or false', isAllowed: (value) => typeof value === 'boolean' };
const textRule: OptionRule = {
  allowed: 'a non-empty string',
  isAllowed: (value) => typeof value === 'string' && value !== '',
};
const backoffRule: OptionRule = {
  allowed: `a number of milliseconds from 0 to ${longestBackoffMs} (a year)`,
  isAllowed: (value) => typeof value === 'number' && value >= 0 && value <= longestBackoffMs,
};
const backoffRules: Rules<BackoffOptions> = { initialMs: backoffRule, maxMs: backoffRule };

const retryRules: Rules<JobRetryOptions> = {
  attempts: {
    allowed: `an integer from 1 to ${attemptsLimit}`,
    isAllowed: (value) => countRule.isAllowed(value) && (value as number) <= attemptsLimit,
  },
  backoff: { allowed: 'an object such as { initialMs: 1000, maxMs: 60_000 }', isAllowed: isObject },
};

const queueRules: Rules<QueueOptions> = {
  ...retryRules,
  schema: {
    allowed: 'a Standard Schema, such as one of zod, valibot or arktype',
    isAllowed: (value) => hasMethods(value, []) && hasMethods(Reflect.get(value as object, '~standard'), ['validate']),
  },
  partitions: countRule,
  replicationFactor: countRule,
  config: { allowed: 'an object of topic settings', isAllowed: isObject },
};

const addRules: Rules<AddOptions> = {
  id: {
    allowed: `a string of 1 to ${maxIdBytes} bytes that does not start with @`,
    isAllowed: (value) =>
      typeof value === 'string' &&
      value !== '' &&
      value[0] !== '@' &&
      Buffer.byteLength(value) <= maxIdBytes &&
      value.isWellFormed(),
  },
  delayMs: {
    allowed: 'a number of milliseconds from 0',
    isAllowed: (value) => typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER,
  },
  runAt: {
    allowed: 'a valid Date, or Unix time in milliseconds (not seconds)',
    isAllowed: (value) =>
      typeof value === 'number'
        ? value >= earliestUnixMs && value <= latestUnixMs
        : hasMethods(value, ['getTime']) && (value as Date).getTime() >= 0,
  },
  replace: booleanRule,
  ...retryRules,
};

const workRules: Rules<QueueWorkOptions> = {
  concurrency: countRule,
  timeoutMs: millisecondsRule(1),
  prefetch: booleanRule,
  onError: functionRule,
  signal: signalRule,
};

const timingRules = { cron: textRule, timeZone: textRule, everyMs: countRule, skipMissed: booleanRule };
const rateRules: Rules<RateLimit> = { max: countRule, perMs: countRule };

export function checkQueueOptions(options: QueueOptions<never, unknown>): void {
  checkStrictly('queue', options, queueRules);
  checkBackoff(options.backoff);
}

export function checkAddOptions(options: AddOptions): void {
  checkStrictly('add', options, addRules);
  checkBackoff(options.backoff);
  if (options.delayMs !== undefined && options.runAt !== undefined)
    throw invalid('add takes delayMs or runAt, not both');
  if (options.replace && options.id === undefined) throw invalid('replace of add needs the id of the job to replace');
}

export function checkQueueWorkOptions(options: QueueWorkOptions<never>): void {
  checkStrictly('work', options, workRules);
}

export function checkScheduleName(name: string): void {
  if (!textRule.isAllowed(name))
    throw invalid(`the name of a schedule is ${show(name)}; it must be a non-empty string`);
}

export function checkTiming(timing: ScheduleTiming): void {
  checkStrictly('schedule', timing, timingRules);
  const { cron, everyMs, timeZone } = timing as Partial<Record<keyof typeof timingRules, unknown>>;
  if ((cron === undefined) === (everyMs === undefined)) throw invalid('schedule needs either cron or everyMs');
  if (cron === undefined && timeZone !== undefined) throw invalid('timeZone of schedule applies only to cron');
}

export function checkRateLimit(limit: RateLimit): void {
  checkStrictly('setRateLimit', limit, rateRules, ['max', 'perMs']);
}

function checkBackoff(backoff: BackoffOptions | undefined): void {
  if (backoff === undefined) return;
  checkStrictly('backoff', backoff, backoffRules);
  const { initialMs = 0, maxMs = initialMs } = backoff;
  if (maxMs < initialMs) throw invalid(`maxMs of backoff is ${maxMs}; it must be at least initialMs, ${initialMs}`);
}

/** Refuses unknown options, unlike the rest of the client: with BullMQ's `delay`, a job would run too early. */
function checkStrictly(
  what: string,
  options: object,
  rules: Readonly<Record<string, OptionRule>>,
  required?: readonly string[],
): void {
  for (const name in isObject(options) ? options : {}) {
    if (!Object.hasOwn(rules, name) && Reflect.get(options, name) !== undefined)
      throw invalid(`${what} has no option ${name}; its options are ${Object.keys(rules).join(', ')}`);
  }
  checkOptions(what, options, rules, required);
}
