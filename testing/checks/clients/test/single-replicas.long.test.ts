import { connect } from '@streambus/client';
import { makeTemporaryDirectory, ownBinary, runProgram, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, it } from 'vitest';

const waitOptions = { timeout: 120_000, interval: 500 };

it('warns of a queue with one replica until it has more, and changes no status', async () => {
  await using directory = await makeTemporaryDirectory();
  await using brokers = await startBrokerProcesses({ dataDir: directory.path });
  await using cluster = connect(brokers.bootstrap);
  const run = async (...args: string[]): Promise<string> => {
    const line = [ownBinary, 'cluster', ...args, '--bootstrap', brokers.of(1).bootstrap];
    const { code, stdout, stderr } = await runProgram(process.execPath, line);
    expect(code, String(stderr)).toBe(0);
    return String(stdout);
  };
  const health = async () => {
    const response = await fetch(`${brokers.of(1).adminUrl}/health/cluster`);
    return [response.status, await response.json()];
  };
  await cluster.queue('mails', { replicationFactor: 1 }).add(1);
  await cluster.queue('safe', { replicationFactor: 3 }).add(1);

  const risks = [expect.stringMatching(/one replica.*\(mails-0\).*reassign --replicas 3/)];
  await expect.poll(health, waitOptions).toEqual([200, { status: 'healthy', problems: [], risks }]);
  expect(await run('status')).toMatch(/one replica.*: mails \[SB_SINGLE_REPLICA\]\n/);
  expect(JSON.parse(await run('status', '--json')).singleReplicaTopics).toEqual(['mails']);

  await run('reassign', '--replicas', '3', '--wait');
  await expect.poll(health, waitOptions).toEqual([200, { status: 'healthy', problems: [] }]);
  expect(await run('status')).not.toContain('one replica');
});
