import { expect, it } from 'vitest';
import { Comparison, openClientReader } from './visibility/comparison.ts';
import { generateHistory } from './visibility/history.ts';
import { countSituations } from './visibility/model.ts';

const histories = [1, 4, 5, 10].map(generateHistory);

it('the histories contain every difficult situation', () => {
  expect(Object.entries(countSituations(histories)).filter(([, count]) => count === 0)).toEqual([]);
});

it('the local log, a mirror, remote storage and a restore show the committed records of the model', async () => {
  await new Comparison(histories, [openClientReader]).compareStreamBus();
});
