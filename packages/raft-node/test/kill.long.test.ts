import { createRaftNode } from '@streambus/raft-node';
import { createNodeDisk, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { makeTemporaryDirectory, startLineProcess } from '@streambus-testing/processes';
import { describe, expect, it } from 'vitest';
import { createJournal } from './journal.ts';

const rounds = 2;
const program = new URL('./kill/proposing-process.ts', import.meta.url).pathname;

/** Lets a process propose until so many are acknowledged, then kills it at once; returns all lines that it wrote. */
async function runAndKill(directory: string, first: number, acknowledged: number): Promise<string[]> {
  const parameters = ['--conditions=@streambus/source', program, directory, `${first}`];
  await using child = startLineProcess(process.execPath, parameters);
  await child.until('enough acknowledgements', ({ length }) => length >= acknowledged, 120_000);
  expect(await child.kill('SIGKILL')).toBeNull();
  return [...child.lines];
}

/** What a node finds that starts on this directory. */
async function journalIn(folder: string): Promise<readonly string[]> {
  const journal = createJournal();
  await using node = createRaftNode(
    { clusterId: 'kill', nodeId: 1, storage: { folder } },
    { disk: createNodeDisk(), clock: nodeClock, random: nodeRandom, stateMachine: journal },
  );
  await node.start();
  await node.readBarrier();
  return journal.entries;
}

describe('a process that is killed while it proposes', () => {
  it('has lost nothing that it acknowledged, and applied nothing twice', async () => {
    await using directory = await makeTemporaryDirectory();
    const path = directory.path;
    const acknowledged: string[] = [];
    for (let round = 0; round < rounds; round++) {
      acknowledged.push(...(await runAndKill(path, round * 100_000, 50 + 270 * round)));
      const entries = await journalIn(path);
      expect(new Set(entries).size).toBe(entries.length);
      for (const line of acknowledged) {
        const [number, place] = line.split(' ');
        expect(entries[Number(place) - 1]).toBe(number);
      }
    }
  });
});
