import { connect } from '@streambus/client';
import { runCommand } from '@streambus-testing/broker';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { waitOptions } from './wait-options.ts';

it('warns of a queue with one replica until it has more, and changes no status', async () => {
  await using directory = await makeTemporaryDirectory();
  await using brokers = await startBrokerProcesses({ dataDir: directory.path });
  await using cluster = connect(brokers.bootstrap);
  const run = (...args: string[]) => runCommand(['cluster', ...args, '--bootstrap', brokers.of(1).bootstrap]);
  const health = async () => {
    const response = await fetch(`${brokers.of(1).adminUrl}/health/cluster`);
    return [response.status, await response.json()];
  };
  await cluster.queue('mails', { replicationFactor: 1 }).add(1);
  await cluster.queue('safe', { replicationFactor: 3 }).add(1);

  const risks = [expect.stringMatching(/one replica.*\(mails-0\).*reassign --replicas 3/)];
  await expect.poll(health, waitOptions).toEqual([200, { status: 'healthy', problems: [], risks }]);
  expect(await run('status')).toMatchObject({ code: 0, stdout: expect.stringMatching(/one replica.*: mails\n/) });
  expect(JSON.parse((await run('status', '--json')).stdout).singleReplicaTopics).toEqual(['mails']);

  expect(await run('reassign', '--replicas', '3', '--wait')).toMatchObject({ code: 0 });
  await expect.poll(health, waitOptions).toEqual([200, { status: 'healthy', problems: [] }]);
  expect((await run('status')).stdout).not.toContain('one replica');
});
