import { ClientError } from '@streambus/client';
import { expect, it, vi } from 'vitest';
import { toRow } from './rows.ts';
import { type RelayCluster, sendBatch } from './send-batch.ts';

it('refuses only the invalid row when the broker refuses its whole record batch', async () => {
  const rows = ['good', 'bad'].map((value, index) => ({ ...toRow(value, 't', { value }), position: String(index) }));
  const batch = new Set<string>();
  const cluster: RelayCluster = {
    queue: vi.fn(),
    async send(_topic, { value }) {
      batch.add(String(value));
      await Promise.resolve();
      queueMicrotask(() => batch.clear());
      if (batch.has('bad')) throw new ClientError('CLIENT_REFUSED', 'INVALID_RECORD', { kafkaCode: 87 });
    },
  };
  const { signal } = new AbortController();
  const { acknowledged, refused, errors } = await sendBatch(cluster, rows, { mayContinue: () => true, abort: signal });
  expect([acknowledged, [...refused.keys()], errors.size]).toEqual([[rows[0]], [rows[1]], 0]);
});
