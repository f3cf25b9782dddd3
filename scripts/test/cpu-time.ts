// Where TEST_CPU_TIME names a file, every test file adds a line to it: the seconds of CPU time that it took.
import { appendFileSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, expect } from 'vitest';
import { repositoryRoot } from '../toolchain.mjs';

/** The seconds of a process and those of the processes that it has started and that have ended. */
type Seconds = readonly [own: number, children: number];

/** Since when the next file of this process counts: its imports belong to it. */
const counted = process as typeof process & { countedSeconds?: Seconds };

function secondsSoFar(): Seconds {
  const afterName = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1) ?? '';
  const [user = 0, system = 0, userOfChildren = 0, systemOfChildren = 0] = afterName
    .split(' ')
    .slice(11, 15)
    .map(Number);
  return [(user + system) / 100, (userOfChildren + systemOfChildren) / 100];
}

afterAll(() => {
  const [before, now] = [counted.countedSeconds ?? [0, 0], secondsSoFar()];
  counted.countedSeconds = now;
  const [own, children] = [now[0] - before[0], now[1] - before[1]].map((seconds) => seconds.toFixed(1));
  const file = relative(repositoryRoot, expect.getState().testPath ?? '');
  appendFileSync(process.env['TEST_CPU_TIME'] ?? '', `${own} ${children} ${file}\n`);
});
