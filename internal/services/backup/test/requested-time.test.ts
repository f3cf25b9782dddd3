import { expect, it } from 'vitest';
import { metadataOf } from './simulated-metadata.ts';
import { batchesOf, startMs, WrittenBackup } from './written-backup.ts';

const index = { maxDelayMs: 1000, heartbeatMs: 60_500, metadataVersion: 5 };
const untilMs = startMs + 20_000;
const [a, b] = batchesOf('a', 'b').map((batch) => [batch]) as [Uint8Array[], Uint8Array[]];

/** The last object before the requested time is 19 s old. */
async function backupWithPause() {
  const backup = new WrittenBackup();
  await backup.metadata(0, 5);
  await backup.recent(1000, { 0: { batches: a }, 1: {}, 2: {} }, index);
  return backup;
}

it('fails for a time inside an outage, and says how far the result is behind', async () => {
  const backup = await backupWithPause();
  expect((await backup.restore({ untilMs })).problems).toEqual([expect.stringMatching(/last 19 s .* no later state$/)]);
  await backup.recent(26_000, { 0: { batches: b }, 1: {}, 2: {} }, index);
  expect(await backup.restore({ untilMs })).toMatchObject({
    behindMs: 19_000,
    problems: [expect.stringMatching(/last 19 s before --until may be missing; its next upload is from/)],
    logs: [{ committed: 'a' }, {}, {}],
  });
});

it.each([
  { why: 'has no new records', next: { endOffset: 1 }, idleUntilMs: 0, behindMs: 0 },
  { why: 'follows idle passes', next: { batches: b }, idleUntilMs: untilMs - 400, behindMs: 400 },
])('succeeds if the next object $why', async ({ next, idleUntilMs, behindMs }) => {
  const backup = await backupWithPause();
  await backup.recent(20_100, { 0: next, 1: {}, 2: {} }, { ...index, idleUntilMs });
  expect(await backup.restore({ untilMs })).toMatchObject({ behindMs, completeMs: untilMs - behindMs, problems: [] });
});

it('fails if only the metadata has changed during an outage', async () => {
  const backup = await backupWithPause();
  await backup.metadata(26_000, 6);
  await backup.recent(26_000, { 0: { endOffset: 1 }, 1: {}, 2: {} }, { ...index, metadataVersion: 6 });
  expect((await backup.restore({ untilMs })).problems).toEqual([expect.stringContaining('last 19 s')]);
});

it('names the time with the last records of a topic that was deleted right afterwards', async () => {
  const backup = await backupWithPause();
  await backup.metadata(2000, 6, { topics: [] });
  expect((await backup.restore({ untilMs: startMs + 1500 })).advice).toEqual([
    `t was deleted shortly afterwards; --until ${new Date(startMs + 1999).toISOString()} restores its last records`,
  ]);
  expect((await backup.restore({ untilMs: startMs + 1999 })).advice).toEqual([]);
});

it('keeps the transactions from before the creation of a topic that was never saved', async () => {
  const backup = await backupWithPause();
  await backup.recent(15_000, { 0: { endOffset: 1 }, 1: { batches: batchesOf('7:x', 'commit 7 9000') }, 2: {} }, index);
  const topics = [...metadataOf().topics.values()].flatMap((topic) => [
    topic,
    { ...topic, name: 'new', topicId: '00000000-0000-4000-8000-000000000002' },
  ]);
  await backup.metadata(16_000, 6, { topics });
  await backup.recent(17_000, { 0: { endOffset: 1 }, 1: { endOffset: 2 }, 2: {} }, { ...index, metadataVersion: 6 });
  const transactionsMs = startMs + 14_999;
  expect(await backup.restore({ untilMs })).toMatchObject({ transactionsMs, abortedTransactions: [] });
  expect(await backup.verify()).toMatchObject({ transactionsMs });
});
