import { firstSeed as seed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { OffsetWaiters } from './offset-waiters.ts';

it(`resolves and rejects like a sorted array (TEST_SEED=${seed})`, async () => {
  const random = createSeededRandom(seed);
  const waiters = new OffsetWaiters();
  const error = new Error('rejected');
  const [found, expected]: [string[], string[]] = [[], []];
  let model: { offset: number; id: number }[] = [];
  for (let id = 0; id < 400; id++) {
    const [offset, choice] = [random.below(6), random.below(5)];
    if (choice < 3) {
      model = [...model, { offset, id }].sort((one, other) => one.offset - other.offset);
      waiters.wait(offset).then(
        () => found.push(`${id} resolved`),
        () => found.push(`${id} rejected`),
      );
    } else {
      const resolves = choice === 3;
      if (resolves) waiters.resolveUpTo(offset);
      else waiters.rejectAbove(offset, error);
      const ended = model.filter((one) => (resolves ? one.offset <= offset : one.offset > offset));
      expected.push(...ended.map((one) => `${one.id} ${resolves ? 'resolved' : 'rejected'}`));
      model = model.filter((one) => !ended.includes(one));
    }
    await Promise.resolve();
    found.push(`last ${waiters.lastOffset}, empty ${waiters.isEmpty}`);
    expected.push(`last ${model.at(-1)?.offset ?? -1}, empty ${model.length === 0}`);
  }
  expect(found).toEqual(expected);
});
