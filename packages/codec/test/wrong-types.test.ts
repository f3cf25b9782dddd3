import * as codec from '@streambus/codec';
import * as raft from '@streambus/raft';
import { expect, it } from 'vitest';
import { codeOf } from './code-of.ts';

const hardState = { term: raft.term(7), vote: raft.nodeId(2), commit: raft.logIndex(99) };
const entry = { type: raft.EntryType.normal, term: raft.term(1), index: raft.logIndex(1), data: Uint8Array.of(1, 2) };
const decoders = Object.entries(codec).filter(([name]) => name.startsWith('decode'));

it('reads and writes an ArrayBuffer as its bytes', () => {
  expect(codec.decodeHardState(codec.encodeHardState(hardState).slice().buffer as never)).toEqual(hardState);
  expect(codec.decodeEntry(codec.encodeEntry({ ...entry, data: entry.data.buffer as never }))).toEqual(entry);
});

it.each(decoders)('%s refuses what is no bytes', (_name, decode) => {
  for (const input of ['text', [8, 7], entry, Promise.resolve(entry.data), Buffer.of(8, 7).toJSON(), undefined])
    expect(codeOf(() => (decode as (input: unknown) => unknown)(input))).toBe('CODEC_MALFORMED');
});

it.each(['ping', { 0: 1 }])('refuses %j as the data of an entry', (data) => {
  expect(codeOf(() => codec.encodeEntry({ ...entry, data: data as never }))).toBe('CODEC_NOT_ENCODABLE');
});

it.each([
  { kind: 'configureTopic', name: 'a', changes: [], expected: { 'retention.ms': 1000 } },
  { kind: 'configureBroker', changes: [{ operation: 'set', key: 'balance.enable', value: true }] },
  { kind: 'configureBroker', changes: [{ operation: 'set', key: 'balance.enable' }] },
  { kind: 'configureClientQuotas', changes: [{ entity: { user: 'ann' }, key: 'producer_byte_rate' }] },
])('refuses %j, which would be decoded as another command', (command) => {
  expect(codeOf(() => codec.encodeMetadataCommand(command as never))).toBe('CODEC_NOT_ENCODABLE');
});

it('lets no transfer of a result empty the others', () => {
  const [first, second] = [codec.encodeHardState(hardState), codec.encodeHardState(hardState)];
  expect(() => structuredClone(second, { transfer: [second.buffer as ArrayBuffer] })).toThrow();
  expect(codec.decodeHardState(first)).toEqual(hardState);
});

it("the core's encoder takes the name of a change as the codec does", () => {
  const change = { id: 1, type: 'removeNode' as never, nodeId: raft.nodeId(2), context: new Uint8Array() };
  expect(codec.decodeConfChange(raft.encodeConfChange(change).data).type).toBe(raft.ConfChangeType.removeNode);
  expect(() => raft.encodeConfChange({ ...change, type: 'remove' as never })).toThrow('"remove" is not one of');
});
