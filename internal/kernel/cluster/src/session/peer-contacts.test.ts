import { dispatchToPeerHandlers, type PeerHandler } from '@streambus/broker-api';
import { supportedFeatures } from '@streambus/metadata';
import { type Clock, untilAborted } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import type { TransportListener } from '@streambus/transport';
import { expect, it } from 'vitest';
import { PeerContacts } from './peer-contacts.ts';

/** Broker 2 responds as this broker would, 3 never does, and 4 has an earlier version. */
async function start() {
  const clock = createManualClock();
  const pause = { ms: 0 };
  const ids = [2, 3, 4, 5];
  const brokers = new Map(
    ids.map((id) => [id, { brokerId: id, supportedFeatures: id === 4 ? [] : supportedFeatures }]),
  );
  const listener: TransportListener = {};
  const failures = new Map<number, { failure: string }>();
  const contacts: PeerContacts = new PeerContacts(3000, {
    node: { status: () => ({ leader: 3 }) as never },
    store: { state: { brokers } } as never,
    transport: {
      subscribe(given) {
        Object.assign(listener, given);
        return () => {};
      },
      connectedPeers: () => ids.map((id) => ({ id, incarnation: 1, features: 0 })),
      metrics: () => ({ peers: ids.map((id) => ({ id, lastFailure: failures.get(id) })) }) as never,
    },
    peers: {
      async call(to, chunks, signal) {
        if (to === 3) await untilAborted(new Promise(() => {}), signal);
        const respond = dispatchToPeerHandlers([contacts.peerHandler as PeerHandler]);
        return Buffer.concat(await respond(1, Buffer.concat(chunks), signal));
      },
    },
    clock: {
      wallTimeMs: () => clock.wallTimeMs() + pause.ms,
      monotonicMs: () => clock.monotonicMs() + pause.ms,
      setTimer: (ms, run) => clock.setTimer(ms, run),
    } as Clock,
  });
  await clock.advance(10_000);
  const silentMs = (id: number): number => clock.monotonicMs() + pause.ms - contacts.lastContactMs(id);
  return { clock, pause, listener, failures, contacts, silentMs };
}

it('only an idle timeout dates the last contact back', async () => {
  const { clock, listener, silentMs } = await start();
  listener.onPeerDown?.(2, 'silent');
  listener.onPeerDown?.(3, 'reset');
  await clock.advance(100);
  expect([2, 3, 4, 9].map(silentMs)).toEqual([3100, 100, 0, 10_100]);
});

it('a pause of this process does not count against a peer', async () => {
  const { pause, listener, silentMs } = await start();
  pause.ms = 4000;
  listener.onPeerDown?.(2, 'silent');
  expect(silentMs(2)).toBe(0);
});

it('a peer has exited if it closed its connection itself, and new ones are still refused', async () => {
  const { listener, failures, contacts } = await start();
  for (const [id, reason] of [
    [2, 'ended'],
    [3, 'reset'],
    [4, 'silent'],
    [5, 'stopped'],
  ] as const) {
    listener.onPeerDown?.(id, reason);
    failures.set(id, { failure: id === 5 ? 'unreachable' : 'refused' });
  }
  expect(contacts.exited()).toEqual([2]);
});

it('a survey omits brokers that are late, disconnected or of an earlier version', async () => {
  const { clock, listener, contacts } = await start();
  listener.onPeerDown?.(5, 'silent');
  const reports = await clock.until(contacts.survey());
  expect([...reports.keys()]).toEqual([2]);
  expect(reports.get(2)?.controllerId).toBe(3);
  expect(reports.get(2)?.lastContactMs.get(5)).toBe(contacts.lastContactMs(5));
});
