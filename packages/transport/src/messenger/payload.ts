import { checkResult, type Rule } from '@streambus/runtime';
import type { Codec } from '../api/channel.ts';
import { encodeMessage } from '../send/queued-message.ts';

/** An encoded request, response or message. */
export interface Payload {
  readonly length: number;
  readonly chunks: readonly Uint8Array[];
}

const isAnything: Rule = [() => true, 'nothing, without waiting'];

/** @throws what the codec throws, also for a value that it would alter */
export function encodePayload<Value>(codec: Codec<Value>, value: Value): Payload {
  checkResult('codec.assertLossless', codec.assertLossless?.(value), isAnything);
  const encoded = encodeMessage(codec, value);
  return 'chunks' in encoded ? encoded : { length: encoded.length, chunks: [encoded] };
}
