import { readFileSync } from 'node:fs';
import * as codec from '@streambus/codec/raft';
import { ConfChangeTransition, ConfChangeType, EntryType, MessageType } from '@streambus/raft';
import { sized } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';

const proto = readFileSync(new URL('../proto/raft.proto', import.meta.url), 'utf8');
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

function expectRoundTrip<Value>(
  values: fc.Arbitrary<unknown>,
  encode: (value: Value) => Uint8Array,
  decode: (bytes: Uint8Array) => Value,
): Promise<void> {
  return fc.assert(
    fc.property(values, (value) => {
      expect(comparable(decode(encode(guarded(value as Value))))).toEqual(comparable(value));
    }),
    { numRuns: sized(25, 100) },
  );
}

it('converts every field of raft.proto, and no other', async () => {
  await expectRoundTrip(valuesOf('Message'), codec.encodeMessage, codec.decodeMessage);
  await expectRoundTrip(valuesOf('SnapshotMetadata'), codec.encodeSnapshotMetadata, codec.decodeSnapshotMetadata);
  await expectRoundTrip(valuesOf('ConfChangeV2'), codec.encodeConfChangeV2, codec.decodeConfChangeV2);
  await expectRoundTrip(valuesOf('ChangeChecks'), codec.encodeChangeChecks, codec.decodeChangeChecks);
  // Addresses are a dictionary in memory, which has no place for a further field.
  expect(proto).toMatch(/message MemberAddress {([^;}]*;){2}\s*}[^{]*message MemberAddresses {[^;}]*;\s*}/);
  await expectRoundTrip(addresses, codec.encodeMemberAddresses, codec.decodeMemberAddresses);
});

it('writes the checks of a change as fields 100 and 101, which the change skips', () => {
  const checks = codec.encodeChangeChecks({ members: [1, 300], nonVoters: [2] } as never);
  expect(Buffer.from(checks).toString('hex')).toBe('a00601' + 'a006ac02' + 'a80602');
  expect(codec.decodeConfChangeV2(checks).changes).toEqual([]);
});
