const maxNameLength = 200;
const maxMessageLength = 2000;
const maxStackLength = 6000;
/** The limit for a string in a checkpoint. */
const maxBytes = 32_767;

/** The stored form of an error: JSON with exactly `name`, `message` and `stack`. */
export function failureOf(name: string, message: string, stack = ''): string {
  const failure = JSON.stringify({
    name: name.slice(0, maxNameLength),
    message: message.slice(0, maxMessageLength),
    stack: stack.slice(0, maxStackLength),
  });
  // An escaped character takes up to six bytes, so half of the stack always fits.
  return Buffer.byteLength(failure) <= maxBytes
    ? failure
    : failureOf(name, message, stack.slice(0, maxStackLength / 2));
}

/** Converts what a worker has reported. Text that is not such JSON becomes the message. */
export function readFailure(reported: string): string {
  const { name, message, stack } = parseObject(reported);
  if (typeof message !== 'string') return failureOf('Error', reported);
  return failureOf(typeof name === 'string' ? name : 'Error', message, typeof stack === 'string' ? stack : '');
}

function parseObject(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
