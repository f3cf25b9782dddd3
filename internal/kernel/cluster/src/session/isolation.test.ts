import { describeHealth } from '@streambus/broker-api';
import { type Api, apis, errorCodes, manageQueue } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { Isolation } from './isolation.ts';

interface View {
  voters?: number[];
  leader?: number;
  connected?: number[];
  exited?: number[];
  /** The controller that the connected brokers report. */
  theirs?: number;
  areMute?: boolean;
  isSilenced?: boolean;
  /** Of nine committed entries. */
  applied?: number;
}

/** Broker 1, whose lease has just ended. */
function start(view: View) {
  const clock = createManualClock();
  const contact = { isLost: true, remainingMs: 0 };
  const limitConnectionAge = vi.fn();
  const failOpenRequests = vi.fn();
  const endWaits = vi.fn();
  const report = { controllerId: view.theirs, lastContactMs: new Map() };
  const isolation = new Isolation({
    node: {
      status: () =>
        ({
          nodeId: 1,
          commit: 9,
          applied: view.applied ?? 9,
          leader: view.leader ?? 0,
          members: { voters: view.voters ?? [1, 2, 3] },
        }) as never,
    },
    contact,
    contacts: {
      isConnected: (id) => view.connected?.includes(id) === true,
      exited: () => view.exited ?? [],
      survey: async () => new Map(view.areMute ? [] : view.connected?.map((id) => [id, report])),
    },
    elections: { endWaits },
    server: { limitConnectionAge },
    peers: { failOpenRequests },
    clock,
    logger: silentLogger,
    isSilenced: () => view.isSilenced === true,
  });
  return { view, clock, contact, isolation, limitConnectionAge, failOpenRequests, endWaits };
}

it.each<[string, string, View]>([
  ['isolated', 'it reaches no peer', {}],
  ['isolated', 'only its peer reaches the controller', { connected: [2], theirs: 3 }],
  ['isolated', 'it is in the smaller part of five voters', { voters: [1, 2, 3, 4, 5], connected: [2] }],
  ['isolated', 'it is a learner that has lost the only voter', { voters: [2], leader: 2 }],
  ['unconfirmed', 'the controller is only slow', { leader: 2, connected: [2] }],
  ['unconfirmed', 'its peers do not report', { connected: [2, 3], areMute: true }],
  ['unconfirmed', 'it has yet to learn of a connected controller', { connected: [2, 3], theirs: 2 }],
  ['no-majority', 'one of its two lost peers has exited', { exited: [2] }],
  ['no-majority', 'its peers have no controller either', { connected: [2, 3] }],
])('a broker without a lease is %s if %s', async (state, _, view) => {
  const { clock, isolation, limitConnectionAge, failOpenRequests, endWaits } = start(view);
  await clock.advance(200);
  expect([isolation.state, isolation.isUnconfirmed]).toEqual([state, state !== 'no-majority']);
  expect(limitConnectionAge.mock.calls.length > 0).toBe(state === 'isolated');
  expect(endWaits.mock.calls.length > 0).toBe(state === 'isolated');
  expect(failOpenRequests.mock.calls.length > 0).toBe(view.theirs === 3);
});

it('closes connections ever more rarely, and stops with a new lease', async () => {
  const { clock, contact, isolation, limitConnectionAge } = start({});
  await clock.advance(100);
  expect(limitConnectionAge).toHaveBeenLastCalledWith(300, expect.arrayContaining([apis.heartbeat.key]));
  await clock.advance(10_000);
  expect(limitConnectionAge).toHaveBeenLastCalledWith(3000, expect.not.arrayContaining([apis.metadata.key]));
  contact.isLost = false;
  expect([isolation.state, isolation.isUnconfirmed]).toEqual(['confirmed', false]);
  await clock.advance(100);
  expect(limitConnectionAge).toHaveBeenLastCalledWith(undefined);
  isolation.stop();
  expect(clock.pendingTimers).toBe(0);
});

it('closes nothing if the broker reconnects at once, as after a pause', async () => {
  const { view, clock, limitConnectionAge } = start({});
  Object.assign(view, { leader: 2, connected: [2, 3] });
  await clock.advance(1000);
  expect(limitConnectionAge).not.toHaveBeenCalled();
});

it('closes nothing after a test has silenced the broker, until it loses another lease', async () => {
  const { view, clock, contact, limitConnectionAge } = start({ isSilenced: true });
  view.isSilenced = false;
  for (const isLost of [true, false, true]) {
    expect(limitConnectionAge).not.toHaveBeenCalledWith(expect.any(Number), expect.anything());
    contact.isLost = isLost;
    await clock.advance(200);
  }
  expect(limitConnectionAge).toHaveBeenLastCalledWith(300, expect.anything());
});

it('stays unconfirmed if the majority is lost after it has continued alone', async () => {
  const { view, clock, isolation } = start({});
  await clock.advance(1000);
  view.exited = [2, 3];
  await clock.advance(1000);
  expect(isolation.state).toBe('unconfirmed');
});

it('sends clients away if its metadata is stuck, but not while that advances or is complete', async () => {
  const { view, clock, isolation } = start({ leader: 2, connected: [2, 3] });
  await clock.advance(2000);
  for (const applied of [1, 2, 3]) {
    expect([isolation.state, isolation.isBehind]).toEqual(['unconfirmed', false]);
    view.applied = applied;
    await clock.advance(800);
  }
  await clock.advance(800);
  expect([isolation.state, isolation.isBehind]).toEqual(['isolated', true]);
});

async function sendGuarded(view: View, api: Api, request: object) {
  const { clock, isolation } = start(view);
  const [handle, disconnect] = [vi.fn((_: unknown) => ({ brokers: [2] }) as never), vi.fn()];
  const handler = isolation.guard({ api, handle });
  await clock.advance(1200);
  const response = await handler.handle(request as never, { apiVersion: 12, disconnect } as never);
  return { response, handled: handle.mock.calls.map(([each]) => each), isClosed: disconnect.mock.calls.length > 0 };
}

const stuck: View = { leader: 2, connected: [2, 3], applied: 1 };

it.each([apis.deleteTopics, apis.fetch, apis.produce, apis.metadata, manageQueue])(
  'refuses $name with stuck metadata, but not without a majority',
  async (api) => {
    const request = { topics: null };
    expect(await sendGuarded(stuck, api, request)).toMatchObject({ handled: [], isClosed: true });
    for (const view of [{ applied: 1 }, { applied: 1, exited: [2, 3] }])
      expect(await sendGuarded(view, api, request)).toMatchObject({ handled: [request], isClosed: false });
  },
);

it('describes only its health and the brokers with stuck metadata', async () => {
  expect(await sendGuarded(stuck, describeHealth, {})).toMatchObject({ handled: [{}], isClosed: false });
  expect(await sendGuarded(stuck, apis.metadata, { topics: [{ name: 'pay' }] })).toMatchObject({
    handled: [{ topics: [] }],
    response: { brokers: [2], topics: [{ name: 'pay', errorCode: errorCodes.LEADER_NOT_AVAILABLE }] },
  });
});
