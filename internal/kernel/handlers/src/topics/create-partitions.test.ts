import { createManualClock } from '@streambus/runtime/testing';
import type { RequestContext } from '@streambus/server';
import { expect, it } from 'vitest';
import { createLaggingStore } from '../../test/lagging-store.ts';
import { createPartitionsHandler } from './create-partitions.ts';
import type { TopicServices } from './topic-changes.ts';

it('refuses to add partitions to a queue on a broker whose metadata lags', async () => {
  const submitted: unknown[] = [];
  const handler = createPartitionsHandler({
    clock: createManualClock(),
    authorizer: { allows: () => true },
    config: { schemaRegistry: true },
    store: createLaggingStore(),
    topics: { addPartitions: async (fields: unknown) => submitted.push(fields) },
  } as unknown as TopicServices);
  const request = { topics: [{ name: 'jobs', count: 2, assignments: null }], timeoutMs: 0, validateOnly: false };
  expect(await handler.handle(request, {} as RequestContext)).toMatchObject({
    results: [{ errorMessage: expect.stringContaining('cannot be added to the queue jobs') }],
  });
  expect(submitted).toEqual([]);
});
