import { expect, onTestFinished, vi } from 'vitest';

/** Collects process warnings until it is disposed. */
export function recordWarnings(): Disposable & { readonly all: readonly string[] } {
  const all: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void all.push(`${warning}`));
  return { all, [Symbol.dispose]: () => spy.mockRestore() };
}

/** A message is emitted once in each test file, so a test may provoke one that an earlier test has received. */
const codesByFile = new Map<string | undefined, unknown[]>();

/** The rest of the test provokes process warnings with these codes, and no others. They are not printed. */
export function expectWarnings(...codes: readonly string[]): void {
  const { testPath } = expect.getState();
  const emitted: unknown[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((...args: unknown[]) => void emitted.push(args[2]));
  onTestFinished(() => {
    spy.mockRestore();
    codesByFile.set(testPath, [...(codesByFile.get(testPath) ?? []), ...emitted]);
    expect(codes).toEqual(expect.arrayContaining(emitted));
    expect(codesByFile.get(testPath)).toEqual(expect.arrayContaining([...codes]));
  });
}
