import { createManualClock, createRecordingLogger } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { type DeletionDependencies, saveBeforeDeletion } from '../src/service/save-before-deletion.ts';
import { metadataOf, topicId } from './simulated-metadata.ts';

async function deleteTopic(flush: DeletionDependencies['flush'], timeoutMs = 60_000) {
  const clock = createManualClock();
  const logger = createRecordingLogger();
  const state = metadataOf({ leader: 1 }, 1);
  const beganMs = clock.monotonicMs();
  const isSaved = await clock.until(
    saveBeforeDeletion([...state.topics.values()], timeoutMs, { clock, logger, flush, metadata: () => state }),
  );
  return { isSaved, waitedMs: clock.monotonicMs() - beganMs, logged: JSON.stringify(logger.lines) };
}

it('asks a restarting leader again until it has saved its partitions', async () => {
  const answers = [() => Promise.reject(new Error('connection lost')), async () => false, async () => true];
  const asked: string[] = [];
  const { isSaved, logged } = await deleteTopic(async (_broker, keys) => {
    asked.push(...keys);
    return keys.length === 0 || ((await answers.shift()?.()) ?? false);
  });
  expect(asked).toEqual(Array(3).fill(`${topicId}/0`));
  expect(logged).toBe('[]');
  expect(isSaved).toBe(true);
});

it.each([
  [2500, 2500],
  [60_000, 15_000],
])(
  'with a store that hangs and a timeout of %i ms, ends after %i ms and names the partitions',
  async (timeoutMs, waitedMs) => {
    expect(await deleteTopic(() => new Promise(() => {}), timeoutMs)).toEqual({
      isSaved: false,
      waitedMs,
      logged: expect.stringMatching(/(?=.*t-0)(?=.*before the backup has confirmed)/),
    });
  },
);
