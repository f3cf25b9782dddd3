import { listJobHolds, listJobKeys } from '@streambus/client/admin';
import { failAs } from '../http/console-error.ts';
import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { holdList, keyList, keyQuery } from '../schemas/queues.ts';

export const keyRoutes = {
  keys: defineRoute({
    method: 'GET',
    path: '/queues/:queue/keys',
    query: keyQuery,
    result: keyList,
    summary: 'Lists the keys with the most waiting jobs.',
  }),
  holds: defineRoute({
    method: 'GET',
    path: '/queues/:queue/holds',
    query: keyQuery,
    result: holdList,
    summary:
      'Lists the delayed jobs that hold their partition or their key. Promoting or cancelling one ends its hold.',
  }),
} as const;

export function addKeyRoutes(app: ConsoleApp): void {
  serve(app, keyRoutes.keys, async ({ context, name, query }) => {
    const queue = name('queue');
    return {
      keys: [...(await listJobKeys(context.var.cluster, queue, query).catch(failAs(`queue ${queue}`, 'Read')))],
    };
  });
  serve(app, keyRoutes.holds, async ({ context, name, query }) => {
    const queue = name('queue');
    const holds = await listJobHolds(context.var.cluster, queue, query).catch(failAs(`queue ${queue}`, 'Read'));
    return { holds: holds.map((hold) => ({ ...hold, key: hold.key ?? null })) };
  });
}
