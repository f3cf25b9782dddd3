import { vi } from 'vitest';

/** Collects process warnings until it is disposed. */
export function recordWarnings(): Disposable & { readonly all: readonly string[] } {
  const all: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void all.push(`${warning}`));
  return { all, [Symbol.dispose]: () => spy.mockRestore() };
}
