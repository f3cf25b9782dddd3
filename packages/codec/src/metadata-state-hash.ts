import { createHash, hash } from 'node:crypto';
import type { MetadataState } from '@streambus/metadata';
import { encodeBroker, encodeHead, encodeTopicPieces, securityParts } from './metadata-state.ts';

// Brokers, topics and maps are immutable, and consecutive versions of the state share most of them.
const digests = new WeakMap<object, Uint8Array>();

/**
 * A hash of a state, as 64 hexadecimal digits. Replicas with the same log have the same hash, and different states have
 * different ones. It is the SHA-256 of
 * several SHA-256 hashes: one of the general part, one of all security entries, and one of each broker and each topic,
 * as encoded in a snapshot.
 *
 * The first hash takes as long as a snapshot. For a later version only changed parts are hashed, plus a few
 * microseconds per topic.
 *
 * @throws CodecError `CODEC_NOT_ENCODABLE`
 */
export function hashMetadataState(state: MetadataState): string {
  const whole = createHash('sha256');
  whole.update(hash('sha256', encodeHead(state), 'buffer'));
  for (const { entries, encode } of securityParts(state)) {
    if (entries.size > 0) whole.update(cached(entries, () => [...encode()]));
  }
  for (const broker of state.brokers.values()) whole.update(cached(broker, () => [encodeBroker(broker)]));
  for (const topic of state.topics.values()) whole.update(cached(topic, () => [...encodeTopicPieces(topic)]));
  return whole.digest('hex');
}

function cached(part: object, piecesOf: () => readonly Uint8Array[]): Uint8Array {
  const known = digests.get(part);
  if (known !== undefined) return known;
  const digest = digestOf(piecesOf());
  digests.set(part, digest);
  return digest;
}

function digestOf(pieces: readonly Uint8Array[]): Uint8Array {
  const [only] = pieces;
  // The one-shot function is several times faster than a hash object, and most topics have one piece.
  if (only !== undefined && pieces.length === 1) return hash('sha256', only, 'buffer');
  const digest = createHash('sha256');
  for (const piece of pieces) digest.update(piece);
  return digest.digest();
}
