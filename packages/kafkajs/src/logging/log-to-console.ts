import type { LogEntry } from '../types/logger.ts';

const consoleMethods: Readonly<Record<string, 'error' | 'warn' | 'info'>> = {
  ERROR: 'error',
  WARN: 'warn',
  INFO: 'info',
};

/** Writes a JSON line through `console`, because some applications replace its methods. */
export function logToConsole(entry: LogEntry): void {
  const fields = { level: entry.label, ...entry.log };
  fields.message = entry.namespace === '' ? `${fields.message}` : `[${entry.namespace}] ${fields.message}`;
  // biome-ignore lint/style/noRestrictedGlobals: kafkajs logs with console, which applications replace.
  console[consoleMethods[entry.label] ?? 'log'](JSON.stringify(fields));
}
