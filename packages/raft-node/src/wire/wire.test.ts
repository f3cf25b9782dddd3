import * as codec from '@streambus/codec';
import {
  ConfChangeType,
  type ConfChangeV2,
  createMessage,
  type Message,
  MessageType,
  type SnapshotMetadata,
} from '@streambus/raft';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sized } from '../../test/effort.ts';
import { decodeConfChangeV2, decodeMemberAddresses, encodeConfChangeV2, encodeMemberAddresses } from './membership.ts';
import { decodeMessage, decodeSnapshotMetadata, encodeMessage, encodeSnapshotMetadata } from './messages.ts';
import { WireError } from './protobuf.ts';

const count = fc.oneof(fc.nat(300), fc.maxSafeNat());
const bytes = fc.uint8Array({ maxLength: 200, size: 'max' });
const ids = fc.array(count, { maxLength: 3 });
const addresses = fc.dictionary(count.map(String), fc.string({ unit: 'binary', minLength: 1 }), { maxKeys: 3 });
const confState = fc.record({
  voters: ids,
  learners: ids,
  votersOutgoing: ids,
  learnersNext: ids,
  autoLeave: fc.boolean(),
  addresses,
});
const metadata = fc.record({ confState, index: count, term: count });
const plain = {
  type: fc.constantFrom(...Object.values(MessageType)),
  to: count,
  from: count,
  term: count,
  logTerm: count,
  index: count,
  entries: fc.array(fc.record({ type: fc.nat(2), term: count, index: count, data: bytes }), { maxLength: 3 }),
  commit: count,
  vote: count,
  snapshot: fc.option(fc.record({ data: bytes, metadata }), { nil: undefined }),
  reject: fc.boolean(),
  rejectHint: count,
  context: bytes,
};
const responses = fc.array(fc.record({ ...plain, responses: fc.constant([]) }), { maxLength: 1 });
const messages = fc.record({ ...plain, responses }) as fc.Arbitrary<unknown> as fc.Arbitrary<Message>;
const single = fc.record({ type: fc.constantFrom(...Object.values(ConfChangeType)), nodeId: count });
const change = fc.record({ transition: fc.nat(2), changes: fc.array(single), context: bytes });

type Coding<Value> = readonly [encode: (value: Value) => Uint8Array, decode: (bytes: Uint8Array) => Value];

function requireSame<Value>(values: fc.Arbitrary<unknown>, own: Coding<Value>, theirs: Coding<Value>): void {
  fc.assert(
    fc.property(values as fc.Arbitrary<Value>, (value) => {
      const encoded = theirs[0](value);
      expect(Buffer.from(own[0](value)).toString('hex')).toBe(Buffer.from(encoded).toString('hex'));
      expect(own[1](Buffer.from(encoded))).toStrictEqual(theirs[1](encoded));
    }),
    { numRuns: sized(25, 100) },
  );
}

it('has the bytes and the values of @streambus/codec', () => {
  requireSame(messages, [encodeMessage, decodeMessage], [codec.encodeMessage, codec.decodeMessage]);
  requireSame<SnapshotMetadata>(
    metadata,
    [encodeSnapshotMetadata, decodeSnapshotMetadata],
    [codec.encodeSnapshotMetadata, codec.decodeSnapshotMetadata],
  );
  requireSame<ConfChangeV2>(
    change,
    [encodeConfChangeV2, decodeConfChangeV2],
    [codec.encodeConfChangeV2, codec.decodeConfChangeV2],
  );
  requireSame(
    addresses,
    [encodeMemberAddresses, decodeMemberAddresses],
    [codec.encodeMemberAddresses, codec.decodeMemberAddresses],
  );
});

it('skips unknown fields of every wire type, and reads packed ids', () => {
  const message = createMessage({ type: MessageType.heartbeat });
  const unknown = Buffer.from('7805' + '8201020102' + '89010102030405060708' + '950101020304', 'hex');
  expect(decodeMessage(Buffer.concat([encodeMessage(message), unknown]))).toEqual(message);
  expect(decodeSnapshotMetadata(Buffer.from('0a050a0301ac02', 'hex')).confState.voters).toEqual([1, 300]);
});

it('refuses altered or truncated bytes with a WireError, or reads them as @streambus/codec does', () => {
  fc.assert(
    fc.property(messages, fc.nat(), fc.nat(255), fc.boolean(), (message, place, byte, isCut) => {
      const whole = encodeMessage(message);
      const at = place % whole.length;
      const harmed = isCut ? whole.slice(0, at) : whole.with(at, byte);
      try {
        const { type, to, from, term, index, commit } = decodeMessage(harmed);
        expect(codec.decodeMessage(harmed)).toMatchObject({ type, to, from, term, index, commit });
      } catch (thrown) {
        if (!(thrown instanceof WireError)) throw thrown;
      }
    }),
    { numRuns: sized(40, 150), seed: 1 },
  );
});
