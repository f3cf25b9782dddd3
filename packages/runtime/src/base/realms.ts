// Test runners such as Jest run code in a realm with its own built-in classes. There, `instanceof` fails for the
// buffers, errors, dates and promises that Node's modules create. These checks recognize them.

/** Whether a value is a `Uint8Array` or a `Buffer`, of any realm. */
export function isUint8Array(value: unknown): value is Uint8Array {
  return (
    // biome-ignore lint/plugin: this is the fast path.
    value instanceof Uint8Array ||
    (ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === 'Uint8Array')
  );
}

/** Whether a value is an `Error` of any realm. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || hasTag(value, '[object Error]');
}

/** Whether a value is a `Date` of any realm. */
export function isDate(value: unknown): value is Date {
  return value instanceof Date || hasTag(value, '[object Date]');
}

/** Whether a value is a promise of any realm. Use it for the results of a user's callback. */
// biome-ignore lint/suspicious/noExplicitAny: only `any` narrows a union as `instanceof Promise` does.
export function isPromise(value: unknown): value is Promise<any> {
  return typeof (value as Partial<Promise<unknown>> | null | undefined)?.then === 'function';
}

function hasTag(value: unknown, tag: string): boolean {
  return typeof value === 'object' && Object.prototype.toString.call(value) === tag;
}
