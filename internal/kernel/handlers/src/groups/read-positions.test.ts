import { expect, it } from 'vitest';
import { readPositions } from './read-positions.ts';

it('has no position, and so no lag, for a committed offset of -1', () => {
  const committedOffsets = () => [-1, 0].map((offset) => ({ groupId: 'g', topic: 't', partitionIndex: 0, offset }));
  const services = { coordinator: { committedOffsets }, shareStates: { progress: () => [] } };
  expect([...readPositions(services as unknown as Parameters<typeof readPositions>[0])]).toMatchObject([{ offset: 0 }]);
});
