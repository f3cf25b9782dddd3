import type { RaftNode } from '@streambus/raft-node';
import { alignedDelayMs, type Clock, type Timer } from '@streambus/runtime';
import type { Transport } from '@streambus/transport';
import { explainMissingLeader } from '../diagnostics/missing-leader.ts';
import type { WaitStatus } from '../diagnostics/wait-status.ts';

export interface QuorumWatchDependencies {
  readonly node: Pick<RaftNode, 'status'>;
  readonly transport: Pick<Transport, 'metrics'>;
  readonly clock: Clock;
  readonly waitStatus: WaitStatus;
}

const checkIntervalMs = 1_000;

/** Reports why the metadata quorum has no leader, after two checks in a row. A normal election is shorter than that. */
export class QuorumWatch {
  readonly #dependencies: QuorumWatchDependencies;
  #timer: Timer | undefined;
  #wasLost = false;

  constructor(dependencies: QuorumWatchDependencies) {
    this.#dependencies = dependencies;
  }

  start(): void {
    const { clock } = this.#dependencies;
    this.#timer = clock.setTimer(alignedDelayMs(clock, checkIntervalMs), () => {
      this.#check();
      this.start();
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #check(): void {
    const { node, transport, waitStatus } = this.#dependencies;
    const { nodeId, leader, members } = node.status();
    const isLost = leader === 0;
    if (isLost && this.#wasLost) {
      const voters = members.voters.length === 0 ? undefined : members.voters;
      waitStatus.set(explainMissingLeader({ nodeId, voters, peers: transport.metrics().peers }));
    } else if (!isLost) {
      waitStatus.set(undefined);
    }
    this.#wasLost = isLost;
  }
}
