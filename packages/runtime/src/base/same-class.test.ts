import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { DiskError, InvariantError, NetworkError, StreamBusError } from '../index.ts';

/** The same modules again, as when a second copy of the package is installed. */
let other: typeof import('../index.ts');

beforeAll(async () => {
  const copy = mkdtempSync(join(tmpdir(), 'runtime-copy-'));
  cpSync(join(import.meta.dirname, '..'), copy, { recursive: true });
  writeFileSync(join(copy, 'package.json'), '{ "type": "module" }');
  other = await import(join(copy, 'index.ts'));
  expect(other.DiskError).not.toBe(DiskError);
  return () => rmSync(copy, { recursive: true });
});

describe('an error of another copy of the package', () => {
  it('is an instance of its class and of the base class, and of no other', () => {
    const error: unknown = new other.DiskError('DISK_NOT_FOUND', 'open /x: no such file');
    expect(error).toBeInstanceOf(DiskError);
    expect(error).toBeInstanceOf(StreamBusError);
    expect(error).not.toBeInstanceOf(NetworkError);
    expect(error).not.toBeInstanceOf(InvariantError);
    expect(new other.InvariantError('x')).toBeInstanceOf(InvariantError);
    expect(new other.InvariantError('x')).not.toBeInstanceOf(StreamBusError);
  });

  it('is one of a subclass only if that subclass made it', () => {
    class OwnError extends DiskError {}
    class TheirError extends other.DiskError {}
    expect(new OwnError('DISK_IO', 'x')).toBeInstanceOf(OwnError);
    expect(new OwnError('DISK_IO', 'x')).toBeInstanceOf(other.DiskError);
    expect(new TheirError('DISK_IO', 'x')).toBeInstanceOf(DiskError);
    expect(new TheirError('DISK_IO', 'x')).not.toBeInstanceOf(OwnError);
    expect(new DiskError('DISK_IO', 'x')).not.toBeInstanceOf(OwnError);
  });
});

it('values that are not errors are instances of none of the classes', () => {
  const values = [undefined, null, 'text', 1, {}, Object.create(null), new Error('x'), { constructor: DiskError }];
  for (const value of values) expect(value instanceof DiskError).toBe(false);
});
