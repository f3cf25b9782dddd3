/** TypeScript's library does not have these parts of ES2026 yet. */
interface SourceJson {
  parse(text: string, revive: (key: string, value: unknown, context: { readonly source?: string }) => unknown): unknown;
  rawJSON(text: string): object;
}

const json = JSON as unknown as SourceJson;

/** Like `JSON.parse`, with a `bigint` for each integer that a `number` would round. It takes several times as long. */
export function parseExactly(text: string): unknown {
  return json.parse(text, (_, value, { source = '' }) =>
    typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d+$/.test(source) ? BigInt(source) : value,
  );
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
