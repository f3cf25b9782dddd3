import { inputError, isJsonObject } from '@streambus/runtime';
import type { Codec } from '../api/channel.ts';
import { writeUint32 } from '../wire/frame.ts';

/** On the wire a kind is its position in this list. */
const kinds = ['request', 'response', 'cancel', 'failure'] as const;

/** The kind and the id. */
const envelopeHeaderBytes = 5;

/**
 * Most requests that a caller has open with one peer on one channel. It is a rule of the protocol, so that a node can
 * promise a response to each of them and still bound its memory.
 */
export const protocolMaxOpenRequests = 16_384;

/** A message on the channel of a request. `cancel` withdraws a request, and `failure` replaces its response. */
export interface Envelope {
  readonly kind: (typeof kinds)[number];
  /** Chosen by the caller. */
  readonly id: number;
  /** A decoded envelope has exactly one chunk. */
  readonly chunks: readonly Uint8Array[];
}

export const envelopeCodec: Codec<Envelope> = {
  encode: (envelope) => Buffer.concat(toChunks(envelope)),
  encodeChunks: toChunks,
  decode(bytes) {
    const kind = kinds[bytes[0] ?? -1];
    if (kind === undefined || bytes.length < envelopeHeaderBytes)
      throw inputError(new RangeError(`invalid message of a request: type ${bytes[0]}, ${bytes.length} bytes`));
    let id = 0;
    for (let at = 1; at < envelopeHeaderBytes; at++) id = id * 256 + (bytes[at] as number);
    return { kind, id, chunks: [bytes.subarray(envelopeHeaderBytes)] };
  },
};

export function toChunks({ kind, id, chunks }: Envelope): readonly Uint8Array[] {
  const header = Buffer.allocUnsafe(envelopeHeaderBytes);
  header[0] = kinds.indexOf(kind);
  writeUint32(header, 1, id);
  return [header, ...chunks];
}

/** The optional body of a `failure`. A caller treats a type that it does not know as `handler-failed`. */
export interface Rejection {
  readonly type:
    | 'handler-failed'
    | 'no-handler'
    | 'not-admitted'
    | 'busy'
    | 'stopping'
    | 'interrupted'
    | 'invalid-request'
    | 'invalid-response'
    | 'response-too-large';
  readonly message: string;
  /** Of the handler's error. */
  readonly name?: string | undefined;
  /** Of the handler's error. */
  readonly code?: string | number | undefined;
}

const maxRejectionTextLength = 1000;

export function encodeRejection(rejection: Rejection): Uint8Array {
  const shorten = (_key: string, value: unknown): unknown =>
    typeof value === 'string' ? value.slice(0, maxRejectionTextLength) : value;
  return Buffer.from(JSON.stringify(rejection, shorten));
}

/** @returns undefined if the body is empty or invalid */
export function decodeRejection(body: Uint8Array): Rejection | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(new TextDecoder().decode(body));
  } catch {
    // The request has failed all the same.
    return undefined;
  }
  if (!isJsonObject(parsed) || typeof parsed['message'] !== 'string') return undefined;
  const { type, message, name } = parsed;
  const code = errorCodeOf(parsed);
  return { type: type as Rejection['type'], message, name: typeof name === 'string' ? name : undefined, code };
}

/** The `code` of an error, if it is a string or a number. */
export function errorCodeOf(error: object): string | number | undefined {
  const code: unknown = Reflect.get(error, 'code');
  return typeof code === 'string' || typeof code === 'number' ? code : undefined;
}
