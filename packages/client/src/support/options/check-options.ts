import { isObject } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import { maxTimerMs } from '../max-timer.ts';
import type { ClientSettings, ConnectOptions } from './connect-options.ts';
import { findProblems, hasMethods, type OptionRule, show } from './option-rules.ts';

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
const isNumber = (value: unknown, min: number, max: number): boolean =>
  typeof value === 'number' && value >= min && value <= max;

const passwordMechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'];
const compressions = ['none', 'gzip', 'zstd', 'snappy', 'lz4'];

function isLogin(value: unknown): boolean {
  if (!isObject(value) || !('mechanism' in value)) return false;
  if ('authenticate' in value && value.authenticate !== undefined)
    return isText(value.mechanism) && typeof value.authenticate === 'function';
  if (value.mechanism === 'OAUTHBEARER') return 'token' in value && typeof value.token === 'function';
  const hasPassword = 'username' in value && isText(value.username) && 'password' in value && isText(value.password);
  return hasPassword && passwordMechanisms.some((mechanism) => mechanism === value.mechanism);
}

function isOpenTelemetry(value: unknown): boolean {
  if (!isObject(value)) return false;
  const methods = { trace: 'getTracer', context: 'with', propagation: 'inject', metrics: 'getMeterProvider' };
  return Object.entries(methods).every(([part, method]) => hasMethods(Reflect.get(value, part), [method]));
}

/** The longest idle time that Linux accepts (TCP_KEEPIDLE). */
const maxKeepAliveMs = 32_767_000;

export const timeoutRule: OptionRule = {
  allowed: `a number of milliseconds from 1 to ${maxTimerMs}`,
  isAllowed: (value) => isNumber(value, 1, maxTimerMs),
};
const overallTimeout: OptionRule = {
  allowed: 'a number of milliseconds from 1, or Infinity',
  isAllowed: (value) => isNumber(value, 1, Number.POSITIVE_INFINITY),
};

const size: OptionRule = {
  allowed: 'a number of bytes from 1024 to 1 GiB',
  isAllowed: (value) => Number.isSafeInteger(value) && isNumber(value, 1024, 2 ** 30),
};

const rules: { readonly [Name in keyof ConnectOptions]-?: OptionRule } = {
  clientId: { allowed: 'a non-empty string', isAllowed: isText },
  tls: {
    allowed: 'true, false, or an object such as { ca }',
    isAllowed: (value) => typeof value === 'boolean' || isObject(value),
    isSecret: true,
  },
  sasl: {
    allowed: `{ mechanism, username, password } with one of the mechanisms ${passwordMechanisms.join(', ')}, { mechanism: 'OAUTHBEARER', token() }, or another mechanism with authenticate()`,
    isAllowed: isLogin,
    isSecret: true,
  },
  timeoutMs: overallTimeout,
  patienceMs: overallTimeout,
  connectTimeoutMs: timeoutRule,
  requestTimeoutMs: timeoutRule,
  keepAliveMs: {
    allowed: `0, or a number of milliseconds from 1000 to ${maxKeepAliveMs}`,
    isAllowed: (value) => value === 0 || (Number.isInteger(value) && isNumber(value, 1000, maxKeepAliveMs)),
  },
  autoCreateTopics: { allowed: 'true or false', isAllowed: (value) => typeof value === 'boolean' },
  maxBufferedBytes: {
    allowed: 'a number of bytes from 1024',
    isAllowed: (value) => Number.isSafeInteger(value) && isNumber(value, 1024, Number.MAX_SAFE_INTEGER),
  },
  maxBatchBytes: size,
  maxRequestBytes: size,
  compression: {
    allowed: compressions.join(', '),
    isAllowed: (value) => compressions.some((type) => type === value),
  },
  logger: {
    allowed: 'a logger with debug, info, warn and error',
    isAllowed: (value) => hasMethods(value, ['debug', 'info', 'warn', 'error']),
  },
  openTelemetry: { allowed: 'the module @opentelemetry/api', isAllowed: isOpenTelemetry },
};

/** Checks the options and fills in defaults. @throws ClientError `CLIENT_INVALID` that names every problem */
export function readOptions(options: ConnectOptions): ClientSettings {
  const problems = isObject(options)
    ? findProblems('connect', options, rules, (name) => name)
    : [`the options are ${show(options)}; they must be an object`];
  if (problems.length > 0) throw new ClientError('CLIENT_INVALID', problems.join('; '));
  return {
    clientId: options.clientId ?? 'streambus',
    tls: options.tls === true ? {} : options.tls || undefined,
    sasl: options.sasl,
    timeoutMs: options.timeoutMs ?? options.patienceMs ?? 120_000,
    connectTimeoutMs: options.connectTimeoutMs ?? 5000,
    requestTimeoutMs: options.requestTimeoutMs ?? 30_000,
    maxBufferedBytes: options.maxBufferedBytes ?? 128 * 1024 * 1024,
    maxBatchBytes: Math.min(options.maxBatchBytes ?? 1_000_000, options.maxRequestBytes ?? Number.POSITIVE_INFINITY),
    maxRequestBytes: options.maxRequestBytes,
    compression: options.compression ?? 'none',
    autoCreateTopics: options.autoCreateTopics ?? true,
    openTelemetry: options.openTelemetry,
  };
}
