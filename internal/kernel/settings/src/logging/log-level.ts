import type { LogLevel } from '../registry/broker-config.ts';

/** The level of a log message. */
export type LineLevel = 'debug' | 'info' | 'warn' | 'error';

const severities: Readonly<Record<LogLevel, number>> = { debug: 20, info: 30, warn: 40, error: 50, silent: 60 };

/** Whether messages of a level are logged if `least` is configured. */
export function isWritten(level: LineLevel, least: LogLevel): boolean {
  return severities[level] >= severities[least];
}
