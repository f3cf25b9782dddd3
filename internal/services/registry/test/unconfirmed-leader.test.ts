import { expect, it } from 'vitest';
import { startTestRegistry } from './test-registry.ts';

it('a leader that may have been replaced serves what it has, and reports no absence', async () => {
  // A forwarded request does not wait for the next leader.
  const { log, send } = await startTestRegistry({ caller: { allows: () => true, isForwarded: true } });
  expect(await send('GET', '/schemas/ids/1')).toMatchObject({ status: 404 });
  Object.assign(log, { isUnconfirmed: true });
  expect(await send('GET', '/schemas/ids/1')).toMatchObject({ body: { error_code: 50004 } });
  expect(await send('GET', '/subjects')).toMatchObject({ status: 200 });
});
