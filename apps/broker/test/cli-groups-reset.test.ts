import { useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const { run } = useBroker();

it('creates a missing group from a file only on request', async () => {
  await run('topics create orders');
  const reset = (args: string) => run(`groups reset ${args} --from-file - --yes`, 'orders 0 0\n');
  expect(await reset('billing orders')).toMatchObject({ code: 0 });
  expect(await reset('audit --from-group billing')).toMatchObject({ code: 0 });
  expect(await reset('biling')).toMatchObject({ code: 1, stderr: expect.stringContaining('no group "biling"') });
  expect(JSON.parse((await run('groups list --json')).stdout)).toMatchObject([
    { group: 'audit' },
    { group: 'billing' },
  ]);
});
