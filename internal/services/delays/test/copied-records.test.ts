import { createRecordProcessor } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { findHeldBack } from '../src/sources/held-back-reader.ts';
import { batchOf, createWorld } from './world.ts';

it('records that a mirror has copied from another cluster wait there, and not here too', async () => {
  const world = await createWorld(1);
  const { clock, jobs } = world;
  await clock.advance(100);
  const records = [{ value: 'later', headers: { 'streambus.delay-ms': '60000' } }];
  await clock.until(world.produce(batchOf(records, clock.wallTimeMs(), 0)));
  const processor = createRecordProcessor();
  const options = { processor, clock, maxBytes: 1, enoughRecords: 1 };
  const find = (topicId: string) => clock.until(findHeldBack(jobs, 0, { topicId, ...options }));
  expect((await find('11111111-2222-4333-8444-555555555555'))?.batches).toMatchObject([{ records: [{ offset: 0 }] }]);
  expect(await find('99999999-2222-4333-8444-555555555555')).toEqual({ batches: [], nextOffset: 1 });
  await clock.until(world.close());
});
