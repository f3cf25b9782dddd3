import { Buffer } from '../bytes/buffer.ts';
import { readInt16, readInt32 } from '../bytes/integers.ts';
import { KafkaError } from '../errors/kafka-error.ts';
import { apiByKey, isFlexible } from '../registry/registry.ts';
import type { Api } from '../schema/schema.ts';
import { versionBounds } from '../schema/version-range.ts';
import type { ChunkWriter } from './chunk-writer.ts';
import { invalidValue, malformed, truncated } from './failures.ts';
import { cursor, isSameText, readUvarint } from './fast-read.ts';

const apiVersionsKey = 18;

/**
 * API keys from here on are not used by Kafka. A broker may define its own APIs there, whose versions are not
 * flexible.
 */
export const firstPrivateApiKey = 1000;

/** The header of a request. */
export interface RequestHeader {
  readonly apiKey: number;
  /** The version as sent, which may be unknown. */
  readonly apiVersion: number;
  /** Returned in the header of the response. */
  readonly correlationId: number;
  readonly clientId: string | null;
  /** The position of the body in the frame. */
  readonly bodyStart: number;
}

/** The header fields of a request to encode. */
export interface RequestHeaderInput {
  /** Returned in the header of the response. An int32. */
  readonly correlationId: number;
  /** Default null. */
  readonly clientId?: string | null;
}

/** The header of a response. */
export interface ResponseHeader {
  readonly correlationId: number;
  /** The position of the body in the frame. */
  readonly bodyStart: number;
}

/**
 * The header version of a request: 2 with flexible versions, otherwise 1. (Version 0, without a client id, is used
 * only by ControlledShutdown, which this package does not have.)
 *
 * Versions above the known ones use the header of the highest one, so that an ApiVersions request with an unknown
 * version can get a response (KIP-511).
 */
export function requestHeaderVersion(api: Api, version: number): 1 | 2 {
  return version >= versionBounds(api.flexible).min ? 2 : 1;
}

/** The header version of a response: 1 with flexible versions, otherwise 0; always 0 for ApiVersions (KIP-511). */
export function responseHeaderVersion(api: Api, version: number): 0 | 1 {
  return api.key !== apiVersionsKey && isFlexible(api, version) ? 1 : 0;
}

/**
 * Decodes the header of a request. `frame` does not include the length of the frame. For a proxy, which has to accept
 * unknown APIs, see {@link readCommonRequestHeader}.
 *
 * @throws KafkaError `KAFKA_UNKNOWN_API`, `KAFKA_TRUNCATED` or `KAFKA_MALFORMED`. An unknown version is not an error
 * here
 */
export function decodeRequestHeader(frame: Uint8Array, at = 0): RequestHeader {
  if (frame.length - at < 8) truncated('request header', 8, frame.length - at);
  const apiKey = readInt16(frame, at);
  const apiVersion = readInt16(frame, at + 2);
  const correlationId = readInt32(frame, at + 4);
  const api = apiByKey(apiKey);
  if (api === undefined && apiKey < firstPrivateApiKey)
    throw new KafkaError(
      'KAFKA_UNKNOWN_API',
      `API key is ${apiKey}, version ${apiVersion}; the API or version is unknown`,
    );
  const clientIdAt = at + 8;
  if (frame.length - clientIdAt < 2) truncated('client id', 2, frame.length - clientIdAt);
  const length = readInt16(frame, clientIdAt);
  if (length < -1) malformed('client id length', length, 'it must be at least -1');
  const clientIdEnd = clientIdAt + 2 + Math.max(length, 0);
  if (clientIdEnd > frame.length) truncated('client id', length, frame.length - clientIdAt - 2);
  const clientId = length < 0 ? null : readClientId(frame, clientIdAt + 2, length);
  const isFlexible = api !== undefined && requestHeaderVersion(api, apiVersion) === 2;
  const bodyStart = isFlexible ? skipTags(frame, clientIdEnd) : clientIdEnd;
  return { apiKey, apiVersion, correlationId, clientId, bodyStart };
}

/**
 * Decodes the header of a response. `frame` does not include the length of the frame.
 *
 * @throws KafkaError `KAFKA_TRUNCATED` or `KAFKA_MALFORMED`
 */
export function decodeResponseHeader(api: Api, version: number, frame: Uint8Array, at = 0): ResponseHeader {
  if (frame.length - at < 4) truncated('response header', 4, frame.length - at);
  const correlationId = readInt32(frame, at);
  const bodyStart = responseHeaderVersion(api, version) === 1 ? skipTags(frame, at + 4) : at + 4;
  return { correlationId, bodyStart };
}

/** Writes the header of a request. */
export function writeRequestHeader(writer: ChunkWriter, api: Api, version: number, header: RequestHeaderInput): void {
  const { correlationId, clientId = null } = header;
  writer.int16(api.key);
  writer.int16(version);
  writer.int32(asInt32(correlationId));
  if (clientId === null) writer.int16(-1);
  else writer.string(clientId, 'clientId');
  if (requestHeaderVersion(api, version) === 2) writer.uvarint(0);
}

/** Writes the header of a response. */
export function writeResponseHeader(writer: ChunkWriter, api: Api, version: number, correlationId: number): void {
  writer.int32(asInt32(correlationId));
  if (responseHeaderVersion(api, version) === 1) writer.uvarint(0);
}

/** Consecutive requests often have the same client id, and comparing it costs less than decoding it. */
let lastClientId = '';

function readClientId(frame: Uint8Array, at: number, length: number): string {
  if (isSameText(lastClientId, frame, at, length)) return lastClientId;
  lastClientId = Buffer.from(frame.buffer, frame.byteOffset + at, length).toString('utf8');
  return lastClientId;
}

function asInt32(correlationId: number): number {
  return (correlationId | 0) === correlationId
    ? correlationId
    : invalidValue('correlationId', correlationId, 'an int32');
}

/** Skips the tagged fields of a header, none of which is known. @returns the position after them */
function skipTags(frame: Uint8Array, at: number): number {
  let place = readTagNumber(frame, at);
  for (let count = tagNumber; count > 0; count--) {
    place = readTagNumber(frame, place);
    place = readTagNumber(frame, place);
    if (tagNumber > frame.length - place) truncated('tagged field of the header', tagNumber, frame.length - place);
    place += tagNumber;
  }
  return place;
}

/** The last result of {@link readTagNumber}. It avoids creating an object for a second result. */
let tagNumber = 0;

function readTagNumber(frame: Uint8Array, at: number): number {
  tagNumber = readUvarint(frame, at, frame.length);
  if (tagNumber < 0) truncated('tagged fields of the header', 1, 0);
  return cursor.at;
}
