import { inspect } from 'node:util';
import { callSafely } from '../arguments/call-safely.ts';
import { checkFields } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import type { LogFields, Logger } from '../base/logger.ts';
import { isError } from '../base/realms.ts';
import { escapeCodeUnit } from '../base/values.ts';
import type { Clock } from '../ports/clock.ts';
import { nodeClock } from './node-clock.ts';

/** Levels of log lines, the least important first. */
const levels = ['debug', 'info', 'warn', 'error'] as const;

export interface ConsoleLoggerOptions {
  /** The least important level that is written. Default `info`. */
  readonly level?: (typeof levels)[number];
  /** Writes one line, or several with an error. Default: to standard error. */
  readonly write?: (text: string) => void;
  /** The clock for timestamps. Defaults to the system clock. */
  readonly clock?: Pick<Clock, 'wallTimeMs'>;
}

/**
 * Creates a logger for programs without a logging library. It writes readable lines to standard error, and errors with
 * their stack and cause:
 *
 *     2026-03-01T12:00:00.000Z warn  cannot connect to a peer  peer=2 failure="refused"
 */
export function createConsoleLogger(options: ConsoleLoggerOptions = {}): Logger {
  checkFields('createConsoleLogger', options, {
    level: is.optional(is.oneOf(...levels)),
    write: is.optional(is.function),
    clock: is.optional(is.withMethods('a Clock', 'wallTimeMs')),
  });
  const { level = 'info', write = (text) => void process.stderr.write(text), clock = nodeClock } = options;
  const lowest = levels.indexOf(level);
  const withFields = (own: LogFields): Logger => {
    const log = (at: (typeof levels)[number]) => (fields: LogFields, message: string) => {
      if (levels.indexOf(at) < lowest) return;
      const time = new Date(clock.wallTimeMs()).toISOString();
      const line = `${time} ${at.padEnd(5)} ${escapeControls(message)}${textOf({ ...own, ...fields })}\n`;
      // Code that logs must not fail because of it.
      callSafely('write of the logger', () => write(line));
    };
    return {
      debug: log('debug'),
      info: log('info'),
      warn: log('warn'),
      error: log('error'),
      child: (fields) => withFields({ ...own, ...fields }),
    };
  };
  return withFields({});
}

/** Formats the fields. Errors follow the other fields, on separate lines. */
function textOf(fields: LogFields): string {
  const entries = Object.entries(fields).filter(([, value]) => value !== undefined);
  const plain = entries.filter(([, value]) => !isError(value));
  const errors = entries.filter(([, value]) => isError(value));
  const inline = plain.map(([key, value]) => ` ${key}=${valueText(value)}`).join('');
  const below = errors.map(([key, value]) => {
    const lines = inspect(value).split('\n').map(escapeControls);
    return `\n  ${key}: ${lines.join('\n  ')}`;
  });
  return `${inline === '' ? '' : ` ${inline}`}${below.join('')}`;
}

function valueText(value: unknown): string {
  if (typeof value === 'string') return escapeControls(JSON.stringify(value));
  return escapeControls(inspect(value, { breakLength: Number.POSITIVE_INFINITY, depth: 4 }));
}

/** Escapes control characters, so that user input cannot forge log lines or control the terminal. */
function escapeControls(text: string): string {
  return text.replace(/\p{Cc}|[\u2028\u2029]/gu, escapeCodeUnit);
}
