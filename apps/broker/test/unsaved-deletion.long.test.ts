import { mkdirSync, renameSync } from 'node:fs';
import { startCommand, useCluster, useDirectory } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const directory = useDirectory();
const [backup, unmounted] = [`${directory}/backup`, `${directory}/unmounted`];
mkdirSync(backup);
const cluster = useCluster(2, {
  backupLocation: `file:${backup}`,
  backupMaxDelayMs: 1000,
  defaultReplicationFactor: 1,
});
const { run } = cluster;

it('warns of a single replica, unless it was asked for', async () => {
  const warned = { code: 0, stderr: expect.stringContaining('[SB_SINGLE_REPLICA]') };
  expect(await run('topics create single')).toMatchObject(warned);
  expect(await run('queues create mails')).toMatchObject(warned);
  expect(await run('topics create single --if-not-exists')).toMatchObject({ code: 0, stderr: '' });
  expect(await run('topics create chosen --replicas 1')).toMatchObject({ code: 0, stderr: '' });
});

it('reports a failing backup in the status, and before and after a deletion, and restores later commits', async () => {
  const consume = async (topic: string, count: number) =>
    (await run(`consume ${topic} --group billing --from-beginning --max-messages ${count}`)).stdout;
  await run('topics create orders invoices scratch --replicas 2');
  await run('produce orders', 'a\nb\nc\nd\n');
  await consume('orders', 1);
  // A deletion uploads everything, and the next pass the metadata without that topic.
  expect(await run('topics delete scratch')).toMatchObject({ code: 0, stderr: '' });
  const findScratch = async () => (await run(`restore --from file:${backup} --topic scratch --jobs`)).stderr;
  await expect.poll(findScratch, { interval: 500 }).toContain('it was deleted');
  renameSync(backup, unmounted);
  await consume('orders', 2);
  await run('produce orders', 'lost\n');
  const warned = { code: 0, stdout: expect.stringContaining('[SB_BACKUP_FAILING]') };
  await expect.poll(() => run('cluster status'), { interval: 500 }).toMatchObject(warned);

  const deletion = startCommand(['topics', 'delete', 'orders', '--bootstrap', cluster.broker(1).bootstrap], {
    isTerminal: true,
  });
  await expect.poll(deletion.stderr).toMatch(/may be lost for good.*Delete orders with all records/s);
  deletion.stdin.write('yes\n');
  const stderr = expect.stringMatching(/may lack the newest records of orders.*SB_UNSAVED_DELETION/);
  expect(await deletion.ended).toEqual({ code: 0, stdout: 'deleted orders\n', stderr });

  const restore = (name: string) => run(`restore --from file:${unmounted} --topic orders --as ${name}`);
  expect(await restore('exact')).toMatchObject({ code: 0 });
  expect(await consume('exact', 1)).toBe('d\n');
  // The group may have written its results to this topic.
  await run('topics delete invoices');
  expect((await restore('repeated')).stdout).toMatch(/may repeat records: billing.*invoices/);
  expect(await consume('repeated', 1)).toBe('b\n');
});
