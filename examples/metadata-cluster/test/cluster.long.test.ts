import { fileURLToPath } from 'node:url';
import { runProgram, uniqueLoopbackHost } from '@streambus-testing/processes';
import { expect, it } from 'vitest';

const main = fileURLToPath(new URL('../src/main.ts', import.meta.url));

it.each([
  ['raft-node', []],
  ['the core', ['--core']],
])('applies every command once on %s, also when the leader is killed', async (_name, flags) => {
  const args = ['--conditions=@streambus/source', main, '--host', uniqueLoopbackHost(), ...flags];
  const { stdout, stderr } = await runProgram(process.execPath, args);
  expect(stderr).toBe('');
  expect(stdout.toString().trim().split('\n')).toEqual([
    'registerBrokers: 3 brokers, 0 partitions, 0 leader changes, 0 out of sync',
    'createTopic: 3 brokers, 1 partitions, 0 leader changes, 0 out of sync',
    'addPartitions: 3 brokers, 201 partitions, 0 leader changes, 0 out of sync',
    'moveLeaders: 3 brokers, 201 partitions, 200 leader changes, 0 out of sync',
    'shrinkIsrs: 3 brokers, 201 partitions, 200 leader changes, 200 out of sync',
    'moveLeaders: 3 brokers, 201 partitions, 400 leader changes, 200 out of sync',
    'The Raft leader died of SIGKILL during that burst.',
  ]);
});
