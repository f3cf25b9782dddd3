import { type Disk, readWholeFile, replaceFile } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import { RaftNodeError } from '../errors/errors.ts';

/*
 * A small text file with two lines: a JSON value, and the CRC32C of that line in hexadecimal.
 */

/** Replaces the file durably. */
export async function writeChecksummedLine(disk: Disk, path: string, value: unknown): Promise<void> {
  const line = JSON.stringify(value);
  await replaceFile(disk, path, new TextEncoder().encode(`${line}\n${checksum(line)}\n`));
}

/**
 * Reads the value; undefined when the file is missing.
 *
 * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED`
 */
export async function readChecksummedLine(disk: Disk, path: string): Promise<unknown> {
  if ((await disk.stat(path)) === undefined) return undefined;
  const [line = '', sum] = new TextDecoder().decode(await readWholeFile(disk, path)).split('\n');
  if (checksum(line) === sum) return JSON.parse(line);
  const message = `${path}: its checksum does not match its content, from byte 0`;
  throw new RaftNodeError('RAFT_NODE_STORAGE_DAMAGED', message, { file: path, position: 0 });
}

/** Whether the file is missing or damaged. @throws DiskError */
export async function isLineLost(disk: Disk, path: string): Promise<boolean> {
  try {
    return (await readChecksummedLine(disk, path)) === undefined;
  } catch (thrown) {
    if (thrown instanceof RaftNodeError) return true;
    throw thrown;
  }
}

export function checksum(line: string): string {
  return crc32c(Buffer.from(line)).toString(16).padStart(8, '0');
}
