import type { RaftNodeStatus } from '@streambus/raft-node';
import { createManualClock, createRecordingLogger } from '@streambus/runtime/testing';
import { type ConnectFailure, connectFailures, type TransportMetrics } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { explainMissingLeader } from '../diagnostics/missing-leader.ts';
import { WaitStatus } from '../diagnostics/wait-status.ts';
import { QuorumWatch } from './quorum-watch.ts';

const address = (id: number) => ({ host: `10.0.0.${id}`, port: 9093 });

/** Broker 1 among these voters, as it sees the others: connected, or why not. */
function setUp(voters: readonly number[]) {
  const clock = createManualClock();
  const logger = createRecordingLogger();
  const report = new WaitStatus(clock, logger);
  const seen = { leader: 0, peers: new Map<number, ConnectFailure | 'connected'>() };
  const peers = () =>
    Array.from(seen.peers, ([id, state]) => ({
      id,
      connected: state === 'connected',
      lastFailure: state === 'connected' ? undefined : { failure: state, detail: 'why', address: address(id) },
    }));
  const watch = new QuorumWatch({
    node: { status: () => ({ nodeId: 1, leader: seen.leader, members: { voters } }) as unknown as RaftNodeStatus },
    transport: { metrics: () => ({ peers: peers() }) as unknown as TransportMetrics },
    clock,
    waitStatus: report,
  });
  watch.start();
  return { clock, report, seen, watch, said: () => logger.lines.map(({ message }) => message) };
}

describe('a broker without a leader', () => {
  it('logs each missing voter once a minute, and at once when the cause changes', async () => {
    const { clock, report, seen, watch, said } = setUp([1, 2, 3]);
    seen.peers.set(2, 'refused').set(3, 'unreachable');
    await clock.advance(1_000);
    expect([report.text, said()]).toEqual(['', []]);
    await clock.advance(59_000);
    expect(said()).toEqual([
      expect.stringMatching(/^waits for 2 of 3 voters: broker 2 at 10.0.0.2:9093 is not running: .*; start it/),
      expect.stringMatching(
        /^waits for 2 of 3 voters: broker 3 at 10.0.0.3:9093 cannot be reached: why; check .* firewall/,
      ),
    ]);
    expect(report.text).toMatch(/^waits for 2 of 3 voters: broker 2 .* broker 3 /);
    seen.peers.set(2, 'wrong-cluster');
    await clock.advance(1_000);
    expect(said()[2]).toMatch(/broker 2 .* belongs to another cluster; give all brokers .* the same peers/);
    await clock.advance(60_000);
    expect(said()).toHaveLength(5);
    seen.leader = 2;
    await clock.advance(1_000);
    expect(report.text).toBe('');
    watch.stop();
    expect(clock.pendingTimers).toBe(0);
  });

  it('reports an election, or that it has to be added first', async () => {
    const { clock, seen, said } = setUp([1, 2, 3]);
    seen.peers.set(2, 'connected').set(3, 'refused');
    await clock.advance(2_000);
    expect(said()).toEqual(['waits for 2 of 3 voters: 2 are connected, and have not elected a leader yet']);
    const joining = setUp([]);
    joining.seen.peers.set(2, 'connected');
    await joining.clock.advance(2_000);
    expect(joining.said()).toEqual(['waits for the leader of its cluster: the leader has not added this broker yet']);
  });

  it.each(connectFailures)('logs a cause and a remedy for %s', (failure) => {
    const peers = [{ id: 2, connected: false, lastFailure: { failure, detail: 'why', address: address(2) } }];
    const { causes } = explainMissingLeader({ nodeId: 1, voters: [1, 2], peers });
    expect(causes.map(({ text }) => text)).toEqual([expect.stringMatching(/^broker 2 at 10.0.0.2:9093 .+; .+/)]);
  });
});
