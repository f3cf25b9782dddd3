import type { QueuedMessage } from './queued-message.ts';

/** Puts the name of its channel before a message. */
export function withPrefix(prefix: Uint8Array, message: QueuedMessage): QueuedMessage {
  const chunks = 'chunks' in message ? message.chunks : [message];
  return { length: prefix.length + message.length, chunks: [prefix, ...chunks] };
}

/** Splits what {@link withPrefix} has joined. @returns undefined if there is no name */
export function splitPrefix(bytes: Uint8Array): { readonly name: string; readonly message: Uint8Array } | undefined {
  const end = 1 + (bytes[0] ?? bytes.length);
  if (end > bytes.length) return undefined;
  return { name: decoder.decode(bytes.subarray(1, end)), message: bytes.subarray(end) };
}

const decoder = new TextDecoder();
