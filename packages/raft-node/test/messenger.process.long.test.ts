import { ObservedProcess, ProcessCluster } from '@streambus-testing/processes';
import { expect, it } from 'vitest';
import type { CallingEvent, Commands } from './messenger/calling-program.ts';

const program = new URL('./messenger/calling-program.ts', import.meta.url);
const ids = [1, 2, 3];
const lost = 'MESSENGER_DISCONNECTED unknown';

type NodeProcess = ObservedProcess<Commands, CallingEvent>;

it('of 2,000 concurrent calls per node none hangs through kills and full queues, and Raft holds no election', async () => {
  await using cluster = new ProcessCluster<NodeProcess>();
  const peers = Object.fromEntries(ids.map((id) => [id, cluster.addressOf(id)]));
  const node = (id: number): NodeProcess => cluster.node(id);
  const others = (id: number): number[] => ids.filter((other) => other !== id);
  const start = (id: number): Promise<void> =>
    cluster.add(id, new ObservedProcess(program, `node ${id}`)).call('start', id, peers, cluster.directoryOf(id));
  const each = <Result>(call: (id: number) => Promise<Result>): Promise<Result[]> => Promise.all(ids.map(call));
  await each(start);
  await each((id) => node(id).call('leadership'));
  const before = await node(1).call('leadership');
  const { leader } = before;
  const [follower, victim] = others(leader) as [number, number];
  const marks = [leader, follower].map((id) => [id, node(id).mark] as const);

  // Every queue is full in both directions, and the leader goes on committing.
  await each((id) => node(id).call('begin', others(id)));
  await each((id) => node(id).call('untilQueuesAreFull', others(id)));
  await node(leader).call('outlastElectionTimeout');
  expect(await each((id) => node(id).call('areQueuesFull', others(id)))).toEqual([true, true, true]);

  await node(victim).kill();
  await start(victim);
  await each((id) => node(id).call('release'));
  for (const id of [leader, follower]) expect(await node(id).call('results')).toEqual([lost, 'responded', 'written']);
  expect(await each((id) => node(id).call('leadership'))).toEqual([before, before, before]);
  expect(marks.flatMap(([id, mark]) => node(id).events.slice(mark))).toEqual([]);

  // Calls to a leader that is killed end too.
  await node(leader).call('hold');
  await node(follower).call('begin', [leader]);
  await node(follower).call('untilQueuesAreFull', [leader]);
  await node(leader).kill();
  await start(leader);
  await node(leader).call('release');
  expect(await node(follower).call('results')).toEqual([lost, 'responded', 'written']);
});
