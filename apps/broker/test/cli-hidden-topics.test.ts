import { useCluster, useDirectory } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';

const backup = useDirectory();
const { broker, leadersOf, run } = useCluster(
  3,
  { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true, backupLocation: `file:${backup}` },
  { idsFromZero: true },
);

it('reports no success for all partitions to a user who may not describe some of them', async () => {
  await run('topics create payroll --partitions 3 --replicas 1');
  const ofFirst = (await leadersOf('payroll', 1)).indexOf(0);
  expect(await run('acls add ANONYMOUS --deny all --topic payroll')).toMatchObject({ code: 0 });
  const refusal = { code: 1, stderr: expect.stringContaining('broker 0 has 1 replica of topics that') };

  expect(await run('cluster reassign --off 0 --wait')).toMatchObject(refusal);
  expect(await run('cluster reassign --replicas 3')).toMatchObject(refusal);
  // While all brokers run, monitoring needs no permissions on topics.
  expect(await run('backup status')).toMatchObject({ code: 0 });

  await broker(0).close();
  await vi.waitUntil(async () => /^0 +fenced/m.test((await run('cluster status')).stdout), { timeout: 20_000 });
  expect(await run('backup status')).toMatchObject(refusal);
  expect(await run('cluster elect-leader --unclean --dry-run')).toMatchObject(refusal);

  await run('acls remove ANONYMOUS');
  expect((await run('backup status')).stderr).toContain(`there is no leader to back up payroll-${ofFirst}\n`);
});
