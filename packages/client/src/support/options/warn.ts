import type { LogFields, Logger } from '@streambus/runtime';
import { messageOf } from './callbacks.ts';

const code = 'SB_CONSUMER_ERROR';

/** Emits a process warning, which Node.js prints. @param context - says where it happened */
export function warn(thrown: unknown, context?: string): void {
  // Listeners of the event `warning` may check the error's class and its own code.
  if (context === undefined && thrown instanceof Error) process.emitWarning(thrown);
  else {
    const warning = new Error(describe(thrown, context), { cause: thrown });
    const detail = thrown instanceof Error ? thrown.stack : undefined;
    process.emitWarning(Object.assign(warning, { name: 'StreamBusWarning', code, detail }));
  }
}

/** Like {@link warn}, and also logs it as an error. The client's default logger drops those, so nothing is printed twice. */
export function warnAndLog(logger: Logger, fields: LogFields, thrown: unknown, context?: string): void {
  logger.error({ ...fields, err: thrown }, describe(thrown, context));
  warn(thrown, context);
}

function describe(thrown: unknown, context: string | undefined): string {
  return context === undefined ? messageOf(thrown) : `${context}: ${messageOf(thrown)}`;
}
