/** TypeScript's library does not have these parts of ES2026 yet. */
interface SourceJson {
  parse(text: string, revive: (key: string, value: unknown, context: { readonly source?: string }) => unknown): unknown;
  rawJSON(text: string): object;
}

const json = JSON as unknown as SourceJson;

/**
 * Like `JSON.parse`, with a `bigint` for each integer that a `number` would round. It takes several times as long.
 *
 * @param onNumber - is told how each number is written, with the object or array that contains it
 */
export function parseExactly(text: string, onNumber?: (holder: unknown, key: string, source: string) => void): unknown {
  return json.parse(text, function (this: unknown, key, value, { source = '' }) {
    if (typeof value !== 'number') return value;
    onNumber?.(this, key, source);
    return !Number.isSafeInteger(value) && /^-?\d+$/.test(source) ? BigInt(source) : value;
  });
}

/** A value that {@link formatExactly} writes as this text, which must be a JSON number, string, boolean or null. */
export function rawJson(text: string): unknown {
  return json.rawJSON(text);
}

/** Whether {@link parseExactly} could return something else than `JSON.parse` for a value. */
export function mayBeRounded(value: unknown, text: string): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER;
  return typeof value === 'object' && value !== null && /\d{16}/.test(text);
}

/**
 * Like `JSON.stringify`, for what {@link parseExactly} returns.
 * @param indent - spaces of each level; 0: all on one line
 */
export function formatExactly(value: unknown, indent = 0): string {
  return JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? json.rawJSON(String(part)) : part), indent);
}
