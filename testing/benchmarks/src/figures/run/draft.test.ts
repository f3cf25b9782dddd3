import { readdirSync } from 'node:fs';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { describeMachine } from '../../machine.ts';
import { readResults, writeResults } from '../results.ts';
import { type Draft, openDraft, type RunOptions } from './draft.ts';
import type { PartName } from './parts.ts';

const usual: RunOptions = { only: ['disk', 'idle'], resumes: false, isQuick: false, machine: describeMachine() };

function complete({ file }: Draft, name: PartName, commit: string): void {
  const results = readResults(file);
  results.parts[name] = { commit, startedAt: '', isComplete: true, versions: {}, warmUps: {}, comparisons: {} };
  writeResults(file, results);
}

function run(file: string, options: Partial<RunOptions>, names: readonly PartName[], commit: string): boolean {
  const draft = openDraft(file, { ...usual, ...options });
  draft.begin();
  for (const name of names) complete(draft, name, commit);
  return draft.finish();
}

const commitsOf = (file: string): string[] => Object.values(readResults(file).parts).map(({ commit }) => commit);

it('an unfinished run leaves the result file alone, and no new run replaces it', async () => {
  await using directory = await makeTemporaryDirectory();
  const file = `${directory.path}/results.json`;
  run(file, {}, ['disk', 'idle'], 'old');
  expect(run(file, { only: undefined }, ['disk'], 'new')).toBe(false);
  expect(commitsOf(file)).toEqual(['old', 'old']);
  expect(() => openDraft(file, usual)).toThrow('--resume');
});

it('a resumed run measures what is left, and keeps the previous result file', async () => {
  await using directory = await makeTemporaryDirectory();
  const file = `${directory.path}/results.json`;
  run(file, {}, ['disk', 'idle'], 'old');
  run(file, {}, ['disk'], 'new');
  const resumed = { only: undefined, resumes: true };
  expect(openDraft(file, { ...usual, ...resumed }).pending).toEqual(['idle']);
  expect(run(file, resumed, ['idle'], 'new')).toBe(true);
  const files = readdirSync(directory.path).toSorted();
  expect(files.map((name) => commitsOf(`${directory.path}/${name}`).join())).toEqual(['new,new', 'old,old']);
});

it('parts of another machine are not mixed in', async () => {
  await using directory = await makeTemporaryDirectory();
  const file = `${directory.path}/results.json`;
  run(file, { machine: { ...usual.machine, cores: 999 } }, ['disk', 'idle'], 'old');
  expect(() => openDraft(file, usual)).toThrow('another machine');
});
