import { BrokerError, dispatchToPeerHandlers, type PeerHandler } from '@streambus/broker-api';
import { supportedFeatures } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it, vi } from 'vitest';
import { ProgressMonitor, type ProgressMonitorDependencies, progressHandler } from './progress-monitor.ts';

const timeoutMs = 10_000;

/** Broker 1 is the controller, and broker 2 is one entry behind. */
function setUp() {
  const clock = createManualClock();
  const progress = new Map([[2, { learner: false, match: 10 }]]);
  const own = { nodeId: 1, role: 'leader', commit: 10, applied: 10, transfers: [], progress };
  const other = { applied: 9, transfers: [] as object[], isOld: false };
  const brokers = new Map(
    [1, 2].map((brokerId) => [brokerId, { brokerId, incarnation: 'a', status: 'active', supportedFeatures }]),
  );
  const fenced: number[] = [];
  const serve = dispatchToPeerHandlers([
    progressHandler({ status: () => other } as unknown as RaftNode) as PeerHandler,
  ]);
  const call = vi.fn(async (_: number, chunks: readonly Uint8Array[], signal: AbortSignal) => {
    if (other.isOld) throw new BrokerError('BROKER_PEER_UNREACHABLE', 'the request to broker 2 failed');
    return Buffer.concat(await serve(1, Buffer.concat(chunks), signal));
  });
  const transferLeadership = vi.fn(async () => {});
  const dependencies = {
    clock,
    logger: silentLogger,
    peers: { call },
    node: { status: () => own, subscribe: () => () => {}, transferLeadership },
    store: {
      state: { brokers },
      async fenceBroker({ brokerId }: { readonly brokerId: number }) {
        fenced.push(brokerId);
        brokers.set(brokerId, { brokerId, incarnation: 'a', status: 'fenced', supportedFeatures });
      },
    },
  };
  new ProgressMonitor({ nodeId: 1, timeoutMs }, dependencies as unknown as ProgressMonitorDependencies).start();
  /** Changes something twice in each of five timeouts. */
  const run = async (change: (step: number) => void = () => {}): Promise<void> => {
    for (let step = 1; step <= 10; step++) {
      change(step);
      await clock.advance(timeoutMs / 2);
    }
  };
  return { clock, brokers, own, other, fenced, call, transferLeadership, run };
}

const receiving = (doneBytes: number) => [{ direction: 'receiving', index: 10, doneBytes }];

describe('a broker is fenced', () => {
  it('when it stays behind for the timeout, and not before', async () => {
    const { clock, fenced } = setUp();
    await clock.advance(timeoutMs);
    expect(fenced).toEqual([]);
    await clock.advance(timeoutMs);
    expect(fenced).toEqual([2]);
  });

  it('when its snapshot transfer starts again and again', async () => {
    const { other, fenced, run } = setUp();
    await run((step) => {
      other.transfers = step % 2 === 1 ? receiving(4096) : [];
    });
    expect(fenced).toEqual([2]);
  });
});

describe('a broker is not fenced', () => {
  it('while it falls behind under load but advances', async () => {
    const { own, other, fenced, run } = setUp();
    await run(() => {
      own.commit += 100;
      own.applied += 100;
      other.applied += 1;
    });
    expect(fenced).toEqual([]);
  });

  it('or even asked, if it runs an earlier version', async () => {
    const { brokers, fenced, call, run } = setUp();
    const earlier = supportedFeatures.map((feature) => ({ ...feature, maxLevel: Math.min(feature.maxLevel, 15) }));
    brokers.set(2, { brokerId: 2, incarnation: 'a', status: 'active', supportedFeatures: earlier });
    await run();
    expect([fenced, call.mock.calls]).toEqual([[], []]);
  });

  it('while it receives a snapshot', async () => {
    const { other, fenced, run } = setUp();
    await run((step) => {
      other.transfers = receiving(step);
    });
    expect(fenced).toEqual([]);
  });

  it.each([
    ['it is up to date', { applied: 10 }],
    ['it refuses the request', { isOld: true }],
  ])('if %s, and is not asked again while the metadata is unchanged', async (_, state) => {
    const { other, fenced, call, run } = setUp();
    Object.assign(other, state);
    await run();
    expect([fenced, call.mock.calls.length]).toEqual([[], 1]);
  });
});

it('a controller that does not apply its own entries hands over', async () => {
  const { own, other, fenced, transferLeadership, run } = setUp();
  own.applied = 9;
  other.applied = 10;
  await run();
  expect(fenced).toEqual([]);
  expect(transferLeadership).toHaveBeenCalledWith(2, expect.anything());
});
