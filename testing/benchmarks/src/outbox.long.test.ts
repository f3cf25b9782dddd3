import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { hasPostgres } from '@streambus-testing/harness';
import { expect, it } from 'vitest';

it.skipIf(!hasPostgres())(
  'drains one backlog in every round, and reports its progress (needs PostgreSQL)',
  async () => {
    const program = ['--conditions=@streambus/source', `${import.meta.dirname}/../outbox/bench.ts`];
    const options = ['--rows=20', '--rounds=2', '--connections=direct'];
    // The program fails unless all rows of each round have arrived.
    const { stdout, stderr } = await promisify(execFile)(process.execPath, [...program, ...options]);
    for (const cell of ['records', 'jobs', 'one-key']) {
      const progress = stderr.split('\n').filter((line) => line.startsWith(cell));
      expect(progress).toEqual([
        `${cell}: inserting 20 rows`,
        expect.stringMatching(/round 1 of 2: \d+ rows\/s$/),
        expect.stringMatching(/round 2 of 2: \d+ rows\/s$/),
      ]);
      expect(stdout).toMatch(new RegExp(`^${cell} +\\d`, 'm'));
    }
  },
);
