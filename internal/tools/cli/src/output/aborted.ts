import { onAbort } from '@streambus/runtime';

/** Resolves with the reason, in words, when the signal is aborted. */
export function aborted(signal: AbortSignal): Promise<string> {
  return new Promise((resolve) => onAbort(signal, () => resolve(String(signal.reason))));
}
