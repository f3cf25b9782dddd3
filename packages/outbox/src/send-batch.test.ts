import { ClientError } from '@streambus/client';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { toRow } from './rows.ts';
import { type RelayCluster, sendBatch } from './send-batch.ts';

const context = { mayContinue: () => true, abort: new AbortController().signal, clock: createManualClock() };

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
  const { acknowledged, refused, errors } = await sendBatch(cluster, rows, context);
  expect([acknowledged, [...refused.keys()], errors.size]).toEqual([[rows[0]], [rows[1]], 0]);
});

it('sends due times that keep their order however slow the sends are, and none that has passed', async () => {
  const clock = createManualClock();
  const startMs = clock.wallTimeMs();
  const record = { key: 'k', value: 'x', headers: { 'streambus.delay-ms': '1' } };
  const rows = [0, 1, 2, 3].map((index) => ({
    ...toRow(String(index), 't', record),
    position: String(index),
    dueMs: String(startMs + 5000 + index),
  }));
  const sent: unknown[] = [];
  const config = vi.fn().mockResolvedValue(new Map([['streambus.delay.enable', { value: 'true' }]]));
  const cluster: RelayCluster = {
    queue: vi.fn(),
    admin: { config, topics: vi.fn() },
    async send(_topic, { headers, delayMs }) {
      const named = new Map(headers as [string, string][]);
      sent.push(delayMs ?? named.get('streambus.delay-ms') ?? Number(named.get('streambus.deliver-at')) - startMs);
      await clock.advance(3000);
    },
  };
  await sendBatch(cluster, rows, { ...context, clock });
  expect(sent).toEqual([5000, 5001, 7000, 10_000]);
  expect(config).toHaveBeenCalledOnce();
});

it.each([
  ['is missing', async () => [], false],
  ['was created meanwhile', async () => [{ name: 't', partitions: [{}, {}] }], false],
  ['cannot be listed', () => Promise.reject(new ClientError('CLIENT_TIMEOUT', 'no response')), false],
  ['lacks the partition', async () => [{ name: 't', partitions: [{}] }], true],
])('sets aside a row with a partition only if that is missing: the topic %s', async (_title, topics, isSetAside) => {
  const row = { ...toRow('id', 't', { value: 'x', partition: 1 }), position: '1' };
  const send = vi.fn().mockRejectedValue(new ClientError('CLIENT_TOPIC_MISSING', 'missing', { outcome: 'rejected' }));
  const admin = { config: vi.fn(), topics: vi.fn().mockImplementation(topics) };
  const { refused, errors } = await sendBatch({ send, queue: vi.fn(), admin }, [row], context);
  expect([refused.has(row), errors.has('t')]).toEqual([isSetAside, !isSetAside]);
});

it('finds the invalid row of a sequence within one batch, if the broker does not name it', async () => {
  const rows = ['a', 'b', 'bad'].map((value) => ({ ...toRow(value, 't', { key: 'k', value }), position: '1' }));
  const refuse = () => Promise.reject(new ClientError('CLIENT_REFUSED', 'INVALID_RECORD', { kafkaCode: 87 }));
  const alone: RelayCluster['send'] = async (_topic, { value }) => String(value) === 'bad' && refuse();
  const send = Object.assign(alone, { openSequence: () => refuse });
  const { acknowledged, refused } = await sendBatch({ send, queue: vi.fn() }, rows, context);
  expect([acknowledged, [...refused.keys()]]).toEqual([rows.slice(0, 2), rows.slice(2)]);
});
