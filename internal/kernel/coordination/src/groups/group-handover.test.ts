import { dispatchToPeerHandlers, type PeerHandler } from '@streambus/broker-api';
import type { MemberSession } from '@streambus/coordinator';
import { supportedFeatures } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { GroupHandover } from './group-handover.ts';

const session = { groupId: 'readers', memberId: 'a', remainingMs: 20_000 };

/** Two brokers, of which the first coordinates a group. Broker 3 has an earlier version. */
function createBench() {
  const clock = createManualClock();
  const brokers = new Map([1, 2].map((id) => [id, { supportedFeatures }]));
  brokers.set(3, { supportedFeatures: supportedFeatures.slice(0, 1) });
  const called: number[] = [];
  const create = (nodeId: number) => {
    const resumed: (readonly MemberSession[])[] = [];
    const contact = { isLost: false };
    const handover: GroupHandover = new GroupHandover({
      nodeId,
      contact,
      clock,
      logger: silentLogger,
      store: { state: { brokers } } as never,
      coordinator: {
        load: async () => {},
        unload() {},
        memberSessions: () => [session],
        resumeSessions: (_, sessions) => void resumed.push(sessions),
      },
      peers: {
        async call(to, bytes, signal) {
          called.push(to);
          const respond = dispatchToPeerHandlers([second.handover.peerHandler as PeerHandler]);
          return Buffer.concat(await respond(nodeId, Buffer.concat(bytes), signal));
        },
      },
    });
    return { resumed, contact, handover };
  };
  const [first, second] = [create(1), create(2)] as const;
  return { clock, called, first, second };
}

it('the next coordinator gets the sessions, whether it has loaded the groups or not', async () => {
  const { clock, first, second } = createBench();
  await first.handover.load(0, 1);
  first.handover.unload(0, { leader: 2, leaderEpoch: 2 });
  await clock.advance(3_000);
  expect(second.resumed).toEqual([]);
  await second.handover.load(0, 2);
  expect(second.resumed).toEqual([[{ ...session, remainingMs: 17_000 }]]);
  first.handover.unload(0, { leader: 2, leaderEpoch: 2 });
  await clock.settle();
  expect(second.resumed[1]).toEqual([session]);
});

it('a broker that leads again in a new epoch continues the sessions itself', async () => {
  const { called, first } = createBench();
  await first.handover.load(0, 1);
  first.handover.unload(0, { leader: 1, leaderEpoch: 2 });
  await first.handover.load(0, 2);
  expect([first.resumed, called]).toEqual([[[session]], []]);
});

it('sessions of another epoch are dropped', async () => {
  const { clock, first, second } = createBench();
  first.handover.unload(0, { leader: 2, leaderEpoch: 2 });
  await clock.settle();
  await second.handover.load(0, 4);
  first.handover.unload(0, { leader: 2, leaderEpoch: 3 });
  await clock.settle();
  expect(second.resumed).toEqual([]);
});

it('a broker that lost contact has nothing to say, and brokers of earlier versions are not asked', async () => {
  const { clock, called, first } = createBench();
  first.handover.unload(0, { leader: 3, leaderEpoch: 2 });
  first.contact.isLost = true;
  first.handover.unload(0, { leader: 2, leaderEpoch: 2 });
  await clock.settle();
  expect(called).toEqual([]);
});

it('the sessions arrive although the next coordinator begins another epoch at once', async () => {
  const { clock, first, second } = createBench();
  first.handover.unload(0, { leader: 2, leaderEpoch: 2 });
  const loading = second.handover.load(0, 2);
  second.handover.unload(0, { leader: 2, leaderEpoch: 3 });
  await Promise.all([loading, second.handover.load(0, 3)]);
  await clock.settle();
  expect(second.resumed).toContainEqual([session]);
});
