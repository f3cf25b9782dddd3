import { ClientError } from '../errors/client-error.ts';
import type { ClientSettings, ConnectOptions } from './connect-options.ts';

interface Rule {
  readonly allowed: string;
  isAllowed(value: unknown): boolean;
  /** The value is omitted from error messages. */
  readonly isSecret?: boolean;
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isNumber = (value: unknown, min: number, max: number): boolean =>
  typeof value === 'number' && value >= min && value <= max;

const passwordMechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'];
const compressions = ['none', 'gzip', 'zstd', 'snappy', 'lz4'];

function isLogin(value: unknown): boolean {
  if (!isObject(value) || !('mechanism' in value)) return false;
  if ('authenticate' in value) return isText(value.mechanism) && typeof value.authenticate === 'function';
  if (value.mechanism === 'OAUTHBEARER') return 'token' in value && typeof value.token === 'function';
  const hasPassword = 'username' in value && isText(value.username) && 'password' in value && isText(value.password);
  return hasPassword && passwordMechanisms.some((mechanism) => mechanism === value.mechanism);
}

/** A timer cannot wait longer. */
const maxTimerMs = 2 ** 31 - 1;
const timeout: Rule = {
  allowed: `a number of milliseconds from 1 to ${maxTimerMs}`,
  isAllowed: (value) => isNumber(value, 1, maxTimerMs),
};
const overallTimeout: Rule = {
  allowed: 'a number of milliseconds from 1, or Infinity',
  isAllowed: (value) => isNumber(value, 1, Number.POSITIVE_INFINITY),
};

const rules: { readonly [Name in keyof ConnectOptions]-?: Rule } = {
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
  connectTimeoutMs: timeout,
  requestTimeoutMs: timeout,
  maxBufferedBytes: {
    allowed: 'a number of bytes from 1024',
    isAllowed: (value) => Number.isSafeInteger(value) && isNumber(value, 1024, Number.MAX_SAFE_INTEGER),
  },
  maxBatchBytes: {
    allowed: 'a number of bytes from 1024 to 1 GiB',
    isAllowed: (value) => Number.isSafeInteger(value) && isNumber(value, 1024, 2 ** 30),
  },
  compression: {
    allowed: compressions.join(', '),
    isAllowed: (value) => compressions.some((type) => type === value),
  },
  logger: { allowed: 'a logger with debug, info, warn and error', isAllowed: isObject },
};

/** Checks the options and fills in defaults. @throws ClientError `CLIENT_INVALID` that names every problem */
export function readOptions(options: ConnectOptions): ClientSettings {
  const problems = isObject(options)
    ? Object.entries(options).flatMap(([name, value]) => problemOf(name, value))
    : [`the options are ${String(options)}; they must be an object`];
  if (problems.length > 0) throw new ClientError('CLIENT_INVALID', problems.join('; '));
  return {
    clientId: options.clientId ?? 'streambus',
    tls: options.tls === true ? {} : options.tls || undefined,
    sasl: options.sasl,
    timeoutMs: options.timeoutMs ?? options.patienceMs ?? 120_000,
    connectTimeoutMs: options.connectTimeoutMs ?? 5000,
    requestTimeoutMs: options.requestTimeoutMs ?? 30_000,
    maxBufferedBytes: options.maxBufferedBytes ?? 128 * 1024 * 1024,
    maxBatchBytes: options.maxBatchBytes ?? 1_000_000,
    compression: options.compression ?? 'none',
  };
}

function problemOf(name: string, value: unknown): string[] {
  if (value === undefined) return [];
  const rule: Rule | undefined = Object.hasOwn(rules, name) ? rules[name as keyof ConnectOptions] : undefined;
  if (rule === undefined) return [`there is no option ${name}; allowed: ${Object.keys(rules).join(', ')}`];
  if (rule.isAllowed(value)) return [];
  const shown = rule.isSecret ? 'not valid' : show(value);
  return [`${name} is ${shown}; allowed: ${rule.allowed}`];
}

function show(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}
