import { errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { connect, type MemberConnection, World } from './world.ts';

const topicId = '00000000-0000-4000-8000-000000000099';
const refused = { errorCode: errorCodes.SHARE_SESSION_LIMIT_REACHED, responses: [] };

function fetch(world: World, member: MemberConnection, epoch: number, indexes: number[], heldOffsets: number[] = []) {
  const partitions = indexes.map((partitionIndex) => ({
    partitionIndex,
    acknowledgementBatches: [],
    claimsLeases: heldOffsets.length > 0,
    heldOffsets,
  }));
  const request = { shareSessionEpoch: epoch, maxRecords: 0, wantsExtensions: true, topics: [{ topicId, partitions }] };
  return world.clock.until(world.fetch(member, request));
}

function range(from: number, length: number): number[] {
  return Array.from({ length }, (_, index) => from + index);
}

it('a session keeps at most 1,000 partitions that do not exist, and a refused request adds none', async () => {
  const world = new World(1, 1);
  const member = connect('member', 0);
  expect(await fetch(world, member, 0, range(0, 5000))).toMatchObject(refused);
  expect(await fetch(world, member, 0, range(0, 600))).toMatchObject({ errorCode: 0 });
  expect(await fetch(world, member, 1, range(600, 401))).toMatchObject(refused);
  expect((await fetch(world, member, 2, [])).responses[0]?.partitions).toHaveLength(600);
  expect((await fetch(world, member, 3, range(600, 400))).responses[0]?.partitions).toHaveLength(1000);
});

it('the sessions of a broker share one limit, which counts claimed offsets and is freed with a session', async () => {
  const world = new World(1, 1);
  const [first, second] = [connect('first', 0), connect('second', 0)];
  const offsets = range(0, 75_000);
  expect(await fetch(world, first, 0, range(0, 100), offsets)).toMatchObject({ errorCode: 0 });
  expect(await fetch(world, second, 0, range(0, 100))).toMatchObject({ errorCode: 0 });
  expect(await fetch(world, second, 1, range(0, 100), offsets)).toMatchObject(refused);
  first.connection.abort();
  expect(await fetch(world, second, 2, range(0, 100), offsets)).toMatchObject({ errorCode: 0 });
});
