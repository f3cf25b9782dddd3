import { messageOf } from '../support/options/callbacks.ts';

/** Emits a process warning, which Node.js prints. */
export function warn(thrown: unknown): void {
  process.emitWarning(thrown instanceof Error ? thrown : messageOf(thrown));
}
