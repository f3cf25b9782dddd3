import { isUint8Array } from '@streambus/runtime';

/** Thrown when a transport fails a compliance case. */
class ComplianceError extends Error {
  override readonly name = 'ComplianceError';
}

export function check(condition: boolean, what: string): asserts condition {
  if (!condition) throw new ComplianceError(what);
}

/** Asserts that two values have the same JSON, so the order of fields matters. */
export function checkEqual(actual: unknown, expected: unknown, what: string): void {
  const [actualText, expectedText] = [JSON.stringify(actual), JSON.stringify(expected)];
  if (actualText === expectedText) return;
  throw new ComplianceError(`${what}: expected ${clip(expectedText)}, and it is ${clip(actualText)}`);
}

export function checkBytes(actual: Uint8Array | undefined, expected: Uint8Array, what: string): void {
  if (isUint8Array(actual) && Buffer.compare(actual, expected) === 0) return;
  const differsAt = expected.findIndex((byte, at) => byte !== actual?.[at]);
  if (actual?.length === expected.length && differsAt < 0) return;
  throw new ComplianceError(
    `${what}: ${expected.length} bytes were sent, ${actual?.length ?? 'none'} arrived, and they differ at ${differsAt}`,
  );
}

/** Asserts that the action throws or rejects with this error code. */
export async function checkRefusal(action: () => unknown, code: string | undefined, what: string): Promise<void> {
  let thrown: unknown;
  try {
    await action();
  } catch (error) {
    thrown = error;
  }
  check(thrown instanceof Error, `${what}: an error is expected, and none was thrown`);
  if (code === undefined) return;
  checkEqual('code' in thrown ? thrown.code : undefined, code, `${what} (${thrown.message})`);
}

function clip(text: string | undefined): string {
  return text === undefined || text.length < 400 ? String(text) : `${text.slice(0, 400)}…`;
}
