import { apis } from '@streambus/kafka';
import type { Handler } from '@streambus/server';
import { expect, it, vi } from 'vitest';
import { withCurrentPermissions } from './current-permissions.ts';

it('a change needs a read barrier only while the metadata is stuck', async () => {
  const handle = vi.fn();
  const isolation = { state: 'unconfirmed' as const, isUnconfirmed: true, isBehind: true };
  const store = { read: vi.fn().mockRejectedValue(new Error('stuck')) } as never;
  const handler = withCurrentPermissions({ api: apis.deleteTopics, handle } as Handler, { isolation, store });
  const send = async () => handler.handle({} as never, {} as never);
  await expect(send()).rejects.toThrow('stuck');
  expect(handle).not.toHaveBeenCalled();
  isolation.isBehind = false;
  await send();
  expect(handle).toHaveBeenCalledOnce();
});
