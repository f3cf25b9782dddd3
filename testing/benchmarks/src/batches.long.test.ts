import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { hasPostgres } from '@streambus-testing/harness';
import { expect, it } from 'vitest';

it.skipIf(!hasPostgres())('inserts the rows of every contender (needs PostgreSQL)', async () => {
  const program = ['--conditions=@streambus/source', `${import.meta.dirname}/../batches/bench.ts`];
  const options = ['--jobs=600', '--tuning-jobs=20', '--rounds=1'];
  // A round ends only when all its rows are inserted.
  const { stdout } = await promisify(execFile)(process.execPath, [...program, ...options]);
  for (const name of ['streambus', 'pg-boss', 'singles', 'no-queue'])
    expect(stdout).toMatch(new RegExp(`^${name} +\\d`, 'm'));
});
