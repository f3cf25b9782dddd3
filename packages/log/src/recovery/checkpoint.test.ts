import { replaceFile } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import {
  encodeCheckpoint,
  encodeClosingMark,
  loadCheckpoint,
  loadClosingMark,
  wasWrittenUnsynced,
} from './checkpoint.ts';

const checkpoint = { format: 'test', startOffset: 7, syncedInOrder: true, resetting: false, segments: [] };
const path = '/log/log-checkpoint';

async function diskWith(bytes: Uint8Array) {
  const disk = createMemoryDisk({ directories: ['/log'] });
  await replaceFile(disk, path, bytes);
  return disk;
}

function damagedForms(bytes: Uint8Array): Uint8Array[] {
  const validJson = Buffer.from(Buffer.from(bytes).toString().replace(':7', ':8'));
  return [validJson, ...[0, 8, 9, -2].map((length) => bytes.subarray(0, length))];
}

it('refuses a checkpoint that is changed, incomplete or of another version', async () => {
  const { bytes, checksum } = encodeCheckpoint(checkpoint);
  expect(await loadCheckpoint(await diskWith(bytes), path)).toEqual({ checkpoint, checksum });
  const later = { ...checkpoint, version: 2 };
  for (const invalid of [...damagedForms(bytes), encodeCheckpoint(later).bytes]) {
    await expect(loadCheckpoint(await diskWith(invalid), path)).rejects.toMatchObject({
      code: 'LOG_DAMAGED',
      file: path,
    });
  }
});

it('ignores a closing mark that is changed, incomplete, missing, or of another version or checkpoint', async () => {
  const mark = { after: 'own', checkpoint };
  const bytes = encodeClosingMark(mark);
  expect(
    await loadClosingMark(await diskWith(Buffer.concat([bytes, Buffer.from('older')])), path, 'own'),
  ).toMatchObject(mark);
  const others = [
    { ...mark, version: 2 },
    { ...mark, after: 'other' },
  ].map(encodeClosingMark);
  for (const invalid of [...damagedForms(bytes), ...others]) {
    expect(await loadClosingMark(await diskWith(invalid), path, 'own')).toBeUndefined();
  }
  expect(await loadClosingMark(createMemoryDisk(), path, 'own')).toBeUndefined();
});

it('lets a power failure explain a missing end only if the checkpoint says so', async () => {
  for (const syncedInOrder of [true, false]) {
    const disk = await diskWith(encodeCheckpoint({ ...checkpoint, syncedInOrder }).bytes);
    expect(await wasWrittenUnsynced(disk, '/log')).toBe(!syncedInOrder);
    expect(await wasWrittenUnsynced(disk, '/missing')).toBe(false);
  }
});
