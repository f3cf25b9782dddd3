import { type CommandFields, createMetadataStateMachine, type MetadataStateMachine } from '@streambus/metadata';
import type { RaftNodeListener } from '@streambus/raft-node';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, type ManualClock } from '@streambus/runtime/testing';
import type { PeerDownReason, TransportListener } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import type { ContactReport } from '../session/peer-contacts.ts';
import { SessionMonitor } from './session-monitor.ts';

const sessionTimeoutMs = 3000;

/** The controller of broker 1 in a cluster of three, and everything that it hears. */
class Bench {
  readonly clock: ManualClock = createManualClock();
  readonly machine: MetadataStateMachine = createMetadataStateMachine();
  /** Fencings that were asked for, in order. */
  readonly asked: number[] = [];
  /** Those with which they are given up. */
  readonly signals: (AbortSignal | undefined)[] = [];
  /** What the next fencings end with. */
  readonly failures: Error[] = [];
  /** By broker, for those without a connection. */
  readonly lastContactMs = new Map<number, number>();
  readonly reports = new Map<number, ContactReport>();
  #peers: TransportListener = {};
  #node: RaftNodeListener = () => {};
  readonly controller: SessionMonitor;

  constructor({ connected = [2, 3], voters = [1, 2, 3] } = {}) {
    for (const id of voters) this.register(id, `first-${id}`);
    const { clock, machine } = this;
    for (const id of voters) if (!connected.includes(id)) this.lastContactMs.set(id, clock.monotonicMs());
    this.controller = new SessionMonitor(
      { nodeId: 1, sessionTimeoutMs },
      {
        clock,
        logger: silentLogger,
        node: {
          status: () => ({ role: 'follower', members: { voters } }) as never,
          subscribe: (listener) => {
            this.#node = listener;
            return () => {};
          },
        },
        transport: {
          subscribe: (listener) => {
            this.#peers = listener;
            return () => {};
          },
        },
        contacts: {
          isConnected: (id) => !this.lastContactMs.has(id),
          lastContactMs: (id) => this.lastContactMs.get(id) ?? clock.monotonicMs(),
          survey: async () => new Map(this.reports),
        },
        store: {
          get state() {
            return machine.state;
          },
          subscribe: (listener) => machine.onDelta(listener),
          fenceBroker: (fields, options) => {
            this.signals.push(options?.signal);
            return this.#fence(fields);
          },
        },
      },
    );
    this.controller.start();
  }

  register(brokerId: number, incarnation: string): void {
    const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
    this.machine.apply({ kind: 'registerBroker', brokerId, incarnation, endpoints });
    this.machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
  }

  leads(yes: boolean): void {
    this.#node({ type: 'role', role: yes ? 'leader' : 'follower', term: 1 as never });
  }

  /** @param silentMs - by broker */
  report(from: number, silentMs: Record<number, number>): void {
    const times = Object.entries(silentMs).map(([id, ms]) => [Number(id), this.clock.monotonicMs() - ms] as const);
    this.reports.set(from, { controllerId: 1, lastContactMs: new Map(times) });
  }

  up(id: number): void {
    this.lastContactMs.delete(id);
    this.#peers.onPeerUp?.({ id, incarnation: 1, features: 0 });
  }

  down(id: number, reason: PeerDownReason = 'reset'): void {
    this.lastContactMs.set(id, this.clock.monotonicMs() - (reason === 'silent' ? sessionTimeoutMs : 0));
    this.#peers.onPeerDown?.(id, reason);
  }

  gone(id: number): void {
    this.#peers.onPeerGone?.(id);
  }

  status(id: number): string | undefined {
    return this.machine.state.brokers.get(id)?.status;
  }

  async #fence(fields: CommandFields<'fenceBroker'>): Promise<never> {
    this.asked.push(fields.brokerId);
    const failure = this.failures.shift();
    if (failure !== undefined) throw failure;
    this.machine.apply({ kind: 'fenceBroker', ...fields });
    return undefined as never;
  }
}

describe('the session monitor of the controller', () => {
  it('fences a broker at once when its process has ended', async () => {
    const bench = new Bench();
    bench.leads(true);
    bench.down(2);
    bench.gone(2);
    await bench.clock.settle();
    expect([bench.status(2), bench.status(3)]).toEqual(['fenced', 'active']);
  });

  it('fences a disconnected broker after the session timeout, unless it reconnects', async () => {
    const bench = new Bench();
    bench.leads(true);
    bench.down(2);
    bench.down(3);
    await bench.clock.advance(sessionTimeoutMs - 1);
    expect(bench.asked).toEqual([]);
    bench.up(3);
    await bench.clock.advance(1);
    expect([bench.status(2), bench.status(3)]).toEqual(['fenced', 'active']);
  });

  it('never fences its own broker, and each other broker once', async () => {
    const bench = new Bench();
    bench.leads(true);
    bench.down(2);
    await bench.clock.advance(10 * sessionTimeoutMs);
    expect(bench.asked).toEqual([2]);
    expect(bench.status(1)).toBe('active');
  });

  it('grants full session timeouts when it becomes the controller and gets no reports, except to processes that have exited', async () => {
    const bench = new Bench({ connected: [] });
    bench.gone(2);
    await bench.clock.advance(10 * sessionTimeoutMs);
    expect(bench.asked).toEqual([]);
    bench.leads(true);
    await bench.clock.advance(sessionTimeoutMs - 1);
    expect(bench.asked).toEqual([2]);
    await bench.clock.advance(1);
    expect(bench.asked).toEqual([2, 3]);
  });

  it('counts the session timeout from the last contact, not from the end of the connection', async () => {
    const bench = new Bench();
    bench.leads(true);
    await bench.clock.advance(sessionTimeoutMs);
    bench.down(2, 'silent');
    expect(bench.asked).toEqual([2]);
  });

  it('fences the former controller as soon as the others find it silent too', async () => {
    const bench = new Bench();
    bench.leads(true);
    await bench.clock.advance(1000);
    bench.report(3, { 2: 0 });
    bench.down(2, 'silent');
    await bench.clock.advance(200);
    expect(bench.asked).toEqual([]);
    bench.report(3, { 2: sessionTimeoutMs });
    await bench.clock.advance(50);
    expect(bench.asked).toEqual([2]);
  });

  it.each([
    ['another voter had later contact with it', [3, 4, 5], { 2: 2500 }, 500],
    ['a voter that does not report may have been its controller', [3, 4], { 2: 3000, 5: 2000 }, 1000],
    ['no majority reports', [3], { 2: 3000, 4: 3000, 5: 3000 }, 3000],
  ])('waits for the lease of a broker if %s', async (_, connected, silentMs, waitMs) => {
    const bench = new Bench({ connected, voters: [1, 2, 3, 4, 5] });
    await bench.clock.advance(2 * sessionTimeoutMs);
    for (const id of connected) bench.report(id, silentMs);
    bench.leads(true);
    await bench.clock.advance(waitMs - 1);
    expect(bench.asked).toEqual([]);
    await bench.clock.advance(1);
    expect(bench.asked).toContain(2);
  });

  it('retries after a failure', async () => {
    const bench = new Bench();
    bench.leads(true);
    bench.failures.push(new Error('nothing commits'), new Error('nothing commits'));
    bench.gone(2);
    await bench.clock.advance(1000);
    expect(bench.asked).toEqual([2, 2, 2]);
    expect(bench.status(2)).toBe('fenced');
  });

  it('fences a new process of a broker that never connects', async () => {
    const bench = new Bench();
    bench.leads(true);
    bench.gone(2);
    await bench.clock.settle();
    bench.up(2);
    bench.register(2, 'second-2');
    bench.gone(2);
    await bench.clock.settle();
    expect(bench.asked).toEqual([2, 2]);
  });

  it('cancels a fencing when it is no longer the controller', async () => {
    const bench = new Bench();
    bench.leads(true);
    bench.down(2);
    await bench.clock.advance(sessionTimeoutMs);
    expect(bench.signals.map((signal) => signal?.aborted)).toEqual([false]);
    bench.leads(false);
    expect(bench.signals.map((signal) => signal?.aborted)).toEqual([true]);
  });

  it('does nothing when it is not the controller or has stopped', async () => {
    const bench = new Bench();
    bench.leads(true);
    bench.down(2);
    bench.leads(false);
    await bench.clock.advance(2 * sessionTimeoutMs);
    bench.leads(true);
    bench.controller.stop();
    await bench.clock.advance(2 * sessionTimeoutMs);
    expect(bench.asked).toEqual([]);
    expect(bench.clock.pendingTimers).toBe(0);
  });
});
