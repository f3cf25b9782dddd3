const maxNameLength = 200;
const maxMessageLength = 2000;
const maxStackLength = 6000;

/** The stored form of an error: JSON with exactly `name`, `message` and `stack`. */
export function failureOf(name: string, message: string, stack = ''): string {
  return JSON.stringify({
    name: name.slice(0, maxNameLength),
    message: message.slice(0, maxMessageLength),
    stack: stack.slice(0, maxStackLength),
  });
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
