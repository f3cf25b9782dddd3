import { readFileSync } from 'node:fs';
import * as codec from '@streambus/codec';
import {
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  createMessage,
  EntryType,
  type MemberAddresses,
  type Message,
  MessageType,
  type SnapshotMetadata,
} from '@streambus/raft';
import { sized } from '@streambus/runtime/seeds';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeConfChangeV2, decodeMemberAddresses, encodeConfChangeV2, encodeMemberAddresses } from './membership.ts';
import { decodeMessage, decodeSnapshotMetadata, encodeMessage, encodeSnapshotMetadata } from './messages.ts';
import { WireError } from './protobuf.ts';

const proto = readFileSync(new URL('proto/raft.proto', import.meta.resolve('@streambus/codec/package.json')), 'utf8');
const count = fc.oneof(fc.nat(300), fc.maxSafeNat());
const addresses = fc.dictionary(count.map(String), fc.string({ unit: 'binary', minLength: 1 }), { maxKeys: 3 });
const scalars: Record<string, fc.Arbitrary<unknown>> = {
  uint64: count,
  bool: fc.boolean(),
  bytes: fc.uint8Array({ maxLength: 200, size: 'max' }),
};
const enums: Record<string, Record<string, number>> = {
  'Message.type': MessageType,
  'Entry.type': EntryType,
  'ConfChangeSingle.type': ConfChangeType,
  'ConfChangeV2.transition': ConfChangeTransition,
};

/** Values with every field that raft.proto gives the message. */
function valuesOf<Value>(message: string, isResponse = false): fc.Arbitrary<Value> {
  const body = new RegExp(`message ${message} {([^}]*)}`).exec(proto)?.[1] ?? expect.fail(`no values for ${message}`);
  const fieldValues = (label: string, type: string, name: string): fc.Arbitrary<unknown> => {
    const members = enums[`${message}.${name}`];
    if (members !== undefined) return fc.constantFrom(...Object.values(members));
    if (type === 'MemberAddress') return addresses;
    if (type === 'Message') return isResponse ? fc.constant([]) : fc.array(valuesOf(type, true), { maxLength: 1 });
    const one = scalars[type] ?? valuesOf(type);
    if (label === 'repeated') return fc.array(one, { maxLength: type === 'ConfChangeSingle' ? 10 : 3 });
    return type === 'Snapshot' ? fc.option(one, { nil: undefined }) : one;
  };
  const fields = [...body.matchAll(/(\w+) (\w+) (\w+) =/g)].map(([, label = '', type = '', name = '']) => [
    name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
    fieldValues(label, type, name),
  ]);
  return fc.record(Object.fromEntries(fields)) as fc.Arbitrary<Value>;
}

/** Fails when an encoder reads a field that the value lacks. */
function guarded<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  return new Proxy(value, {
    get: (target, name) =>
      name in target ? guarded(Reflect.get(target, name)) : expect.fail(`${String(name)} is not in raft.proto`),
  });
}

/** A membership without addresses is decoded without that field. */
function comparable(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value).replaceAll(',"addresses":{}', ''));
}

type Coding<Value> = readonly [encode: (value: Value) => Uint8Array, decode: (bytes: Uint8Array) => Value];

function requireSame<Value>(
  values: fc.Arbitrary<Value>,
  own: Coding<Value>,
  theirs: Coding<Value>,
  examples: [Value][] = [],
): void {
  fc.assert(
    fc.property(values, (value) => {
      const encoded = theirs[0](guarded(value));
      expect(Buffer.from(own[0](guarded(value))).toString('hex')).toBe(Buffer.from(encoded).toString('hex'));
      expect(own[1](Buffer.from(encoded))).toStrictEqual(theirs[1](encoded));
      expect(comparable(own[1](encoded))).toEqual(comparable(value));
    }),
    { numRuns: examples.length + sized(25, 100), examples },
  );
}

const messages = valuesOf<Message>('Message');

it('has the bytes and the values of @streambus/codec, for every type and every field of raft.proto', () => {
  const ofEachType = Object.values(MessageType).map((type): [Message] => [createMessage({ type })]);
  requireSame(messages, [encodeMessage, decodeMessage], [codec.encodeMessage, codec.decodeMessage], ofEachType);
  requireSame(
    valuesOf<SnapshotMetadata>('SnapshotMetadata'),
    [encodeSnapshotMetadata, decodeSnapshotMetadata],
    [codec.encodeSnapshotMetadata, codec.decodeSnapshotMetadata],
  );
  requireSame(
    valuesOf<ConfChangeV2>('ConfChangeV2'),
    [encodeConfChangeV2, decodeConfChangeV2],
    [codec.encodeConfChangeV2, codec.decodeConfChangeV2],
  );
  // Addresses are a dictionary in memory, which has no place for a further field.
  expect(proto).toMatch(/message MemberAddress {([^;}]*;){2}\s*}[^{]*message MemberAddresses {[^;}]*;\s*}/);
  requireSame<MemberAddresses>(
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
