import { crc32c } from '@streambus/runtime/crc32c';
import { describe, expect, it, vi } from 'vitest';
import { writeUint32 } from '../frames/big-endian.ts';
import { journalIdOf } from './journal-files.ts';
import { encodeJournalGroup, type JournalEntry, journalBlockBytes, journalGroupsIn } from './journal-format.ts';
import { neededGroups } from './needed-groups.ts';

const secret = new Uint8Array(16).fill(9);
const id = journalIdOf(secret);

function entryOf(sizeBytes: number): JournalEntry {
  const chunks = [new Uint8Array(sizeBytes)];
  return { name: Uint8Array.of(97), baseOffset: 0, position: 0, obsoleteUpTo: 0, chunks, sizeBytes };
}

function block(sequence: number, releasedUpTo: number, key?: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(journalBlockBytes);
  encodeJournalGroup({ sequence, releasedUpTo, entries: [entryOf(10)] }, bytes, key);
  return bytes;
}

function sequences(...files: readonly (readonly Uint8Array[])[]): number[] {
  const contents = files.map((blocks) => Buffer.concat(blocks));
  return neededGroups(id, contents).map(({ sequence }) => sequence);
}

const damaged = new Uint8Array(journalBlockBytes);

describe('a journal with a secret', () => {
  it('ignores groups without it and with another one, also in a file that has no authentic group', () => {
    const forged = [block(7, 0), block(8, 7, new Uint8Array(16))];
    expect(sequences([block(1, 0, secret), ...forged], forged)).toEqual([1]);
  });

  it('ignores an imitated group that ends with the trailer of a real one', () => {
    const real = new Uint8Array(2 * journalBlockBytes);
    encodeJournalGroup({ sequence: 2, releasedUpTo: 0, entries: [entryOf(5000)] }, real, secret);
    const rest = real.subarray(journalBlockBytes);
    const sizeBytes = Buffer.from(real).readUint32BE(8) - journalBlockBytes;
    rest.set(block(3, 0).subarray(0, 100));
    writeUint32(rest, 8, sizeBytes);
    writeUint32(rest, 0, crc32c(rest.subarray(4, sizeBytes)));
    expect([...journalGroupsIn(rest)]).toHaveLength(1);
    expect(sequences([block(1, 0, secret), rest])).toEqual([1]);
  });

  it('orders the groups of both files, and leaves out the released ones', () => {
    const reused = [block(5, 2, secret), block(2, 0, secret)];
    expect(sequences(reused, [block(3, 0, secret), block(4, 0, secret)])).toEqual([3, 4, 5]);
  });
});

describe('a journal of an earlier version', () => {
  it('is read without a secret', () => {
    expect(sequences([block(5, 2), block(2, 0)], [block(3, 0), block(4, 0)])).toEqual([3, 4, 5]);
  });

  it('is released only by the first group of a file', () => {
    const forged = block(2 ** 40, 2 ** 40);
    expect(sequences([block(1, 0), block(2, 0), forged])).toEqual([1, 2]);
    expect(sequences([damaged, block(2, 0), forged])).toContain(2);
  });

  it('ignores a group whose entries do not fit into it', () => {
    const forged = block(2, 0);
    writeUint32(forged, 12, 2 ** 32 - 1);
    writeUint32(forged, 0, crc32c(forged.subarray(4, Buffer.from(forged).readUint32BE(8))));
    expect(sequences([block(1, 0), forged])).toEqual([1]);
  });
});

it('reports a gap as damage only before the latest group of all', () => {
  const isDamaged = (...files: readonly (readonly number[])[]): boolean => {
    const onDamage = vi.fn();
    const blockOf = (sequence: number): Uint8Array => (sequence === 0 ? damaged : block(sequence, 0, secret));
    neededGroups(
      id,
      files.map((file) => Buffer.concat(file.map(blockOf))),
      onDamage,
    );
    return onDamage.mock.calls.length > 0;
  };
  expect([isDamaged([1, 0, 3]), isDamaged([1, 2], [0, 4])]).toEqual([true, true]);
  expect([isDamaged([1, 2, 0]), isDamaged([0, 2], [3, 4]), isDamaged([6, 0, 3], [4, 5])]).toEqual([
    false,
    false,
    false,
  ]);
});

it.each([
  ['data of its last entry', 32, 11],
  ['name of its last entry', 56, 2],
  ['mark', 4, 0],
])('ignores a group with a valid checksum and a wrong size or value for the %s', (_, position, value) => {
  const forged = block(2, 0);
  writeUint32(forged, position, value);
  writeUint32(forged, 0, crc32c(forged.subarray(4, Buffer.from(forged).readUint32BE(8))));
  expect(sequences([block(1, 0), forged])).toEqual([1]);
});

it.each([12, journalBlockBytes + 1])('ignores a group of %i bytes, whatever its checksum', (sizeBytes) => {
  const forged = block(2, 0);
  writeUint32(forged, 8, sizeBytes);
  writeUint32(forged, 0, crc32c(forged.subarray(4, sizeBytes)));
  expect([...journalGroupsIn(forged)]).toEqual([]);
});
