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
