import type { LogFields, Logger } from '@streambus/runtime';
import { messageOf } from './callbacks.ts';

/** Emits a process warning, which Node.js prints. @param context - says where it happened; the stack is added then */
export function warn(thrown: unknown, context?: string): void {
  if (context === undefined) process.emitWarning(thrown instanceof Error ? thrown : messageOf(thrown));
  else {
    const warning = new Error(`${context}: ${messageOf(thrown)}`, { cause: thrown });
    const detail = thrown instanceof Error ? thrown.stack : undefined;
    process.emitWarning(Object.assign(warning, { name: 'StreamBusWarning', detail }));
  }
}

/** Like {@link warn}, and also logs it as an error. The client's default logger drops those, so nothing is printed twice. */
export function warnAndLog(logger: Logger, fields: LogFields, thrown: unknown, context?: string): void {
  logger.error(
    { ...fields, err: thrown },
    context === undefined ? messageOf(thrown) : `${context}: ${messageOf(thrown)}`,
  );
  warn(thrown, context);
}
