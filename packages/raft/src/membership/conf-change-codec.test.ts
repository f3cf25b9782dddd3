import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ConfChangeTransition, ConfChangeType } from '../types/conf-change.ts';
import { EntryType, emptyBytes } from '../types/entry.ts';
import { nodeId } from '../types/identifiers.ts';
import { decodeConfChange, encodeConfChange } from './conf-change-codec.ts';

const someBytes = fc.uint8Array({ maxLength: 40 }).map((bytes) => Uint8Array.from(bytes));
const someId = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER }).map(nodeId);
const someType = fc.constantFrom(...Object.values(ConfChangeType));

describe('membership changes as bytes', () => {
  it('read back what was written, in the older form', async () => {
    const someChange = fc.record({ id: fc.nat(), type: someType, nodeId: someId, context: someBytes });
    await fc.assert(
      fc.property(someChange, (change) => {
        expect(decodeConfChange(encodeConfChange(change))).toEqual(change);
      }),
    );
  });

  it('read back what was written, in the newer form', async () => {
    const someChange = fc.record({
      transition: fc.constantFrom(...Object.values(ConfChangeTransition)),
      changes: fc.array(fc.record({ type: someType, nodeId: someId }), { maxLength: 4 }),
      context: someBytes,
    });
    await fc.assert(
      fc.property(someChange, (change) => {
        expect(decodeConfChange(encodeConfChange(change))).toEqual(change);
      }),
    );
  });

  it('are the bytes of the field’s protobuf schema', () => {
    const context = Uint8Array.of(0xab);
    const v1 = encodeConfChange({ id: 5, type: ConfChangeType.removeNode, nodeId: nodeId(300), context });
    expect(v1.type).toBe(EntryType.confChange);
    expect([...v1.data]).toEqual([0x08, 5, 0x10, 1, 0x18, 0xac, 0x02, 0x22, 1, 0xab]);
    const changes = [{ type: ConfChangeType.addLearnerNode, nodeId: nodeId(2) }];
    const v2 = encodeConfChange({ transition: ConfChangeTransition.jointExplicit, changes, context });
    expect(v2.type).toBe(EntryType.confChangeV2);
    expect([...v2.data]).toEqual([0x08, 2, 0x12, 4, 0x08, 3, 0x10, 2, 0x1a, 1, 0xab]);
  });

  it('have no field for an empty context, and two bytes for the number 128', () => {
    const older = { id: 127, type: ConfChangeType.addNode, nodeId: nodeId(128), context: emptyBytes };
    expect([...encodeConfChange(older).data]).toEqual([0x08, 127, 0x10, 0, 0x18, 0x80, 1]);
    expect(decodeConfChange(encodeConfChange(older))).toEqual(older);
    expect([...encodeConfChange({ transition: 0, changes: [], context: emptyBytes }).data]).toEqual([0x08, 0]);
  });

  it('are no bytes at all for the change that a leader leaves a joint configuration with', () => {
    const change = decodeConfChange({ type: EntryType.confChangeV2, data: emptyBytes });
    expect(change).toEqual({ transition: ConfChangeTransition.auto, changes: [], context: emptyBytes });
  });

  it('may have unknown fields, which are skipped', () => {
    const unknown = [0x48, 1];
    const addsNode7 = { type: ConfChangeType.addNode, nodeId: 7 };
    const older = Uint8Array.of(...unknown, 0x18, 7);
    expect(decodeConfChange({ type: EntryType.confChange, data: older })).toMatchObject(addsNode7);
    const newer = Uint8Array.of(...unknown, 0x12, 4, ...unknown, 0x10, 7, 0x12, 2, ...unknown);
    expect(decodeConfChange({ type: EntryType.confChangeV2, data: newer })).toMatchObject({
      changes: [addsNode7, { nodeId: 0 }],
    });
  });

  it('are absent from a normal entry', () => {
    expect(decodeConfChange({ type: EntryType.normal, data: Uint8Array.of(1) })).toBeUndefined();
  });

  it.each([
    { name: 'a varint without an end', bytes: [0x08, 0x80] },
    { name: 'a field past the end', bytes: [0x1a, 9, 1] },
    { name: 'an unknown wire type', bytes: [0x0d, 0, 0, 0, 0] },
    { name: 'an unknown wire type in an unknown field', bytes: [0x4d, 0] },
    { name: 'an unknown wire type at the end', bytes: [0x4d] },
    { name: 'a varint of nine bytes', bytes: [0x08, ...Array<number>(8).fill(0x80), 0] },
    { name: 'an unknown transition', bytes: [0x08, 9] },
    { name: 'an unknown type', bytes: [0x12, 2, 0x08, 4] },
    { name: 'bytes in place of a number', bytes: [0x0a, 0] },
    { name: 'a number in place of bytes', bytes: [0x18, 1] },
    { name: 'the number 2^53', bytes: [0x12, 9, 0x10, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x10] },
    { name: 'a number above 2^53', bytes: [0x12, 11, 0x10, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1] },
  ])('are refused with $name', ({ bytes }) => {
    const entry = { type: EntryType.confChangeV2, data: Uint8Array.from(bytes) };
    expect(() => decodeConfChange(entry)).toThrow(expect.objectContaining({ code: 'RAFT_CONF_CHANGE_INVALID' }));
  });
});
