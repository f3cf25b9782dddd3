import { namesMember } from '@streambus/raft';
import { type Clock, type Logger, reportIfProgrammingError, type Timer } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';

/** Lets a promotion go first that follows a join, because only one membership change runs at a time. */
const delayMs = 1000;

/**
 * Keeps the replicated address of a node equal to its configured one, so that members find it after their restart.
 *
 * @returns a function that stops it
 */
export function recordAddress(node: RaftNode, address: string, clock: Clock, logger: Logger): () => void {
  let timer: Timer | undefined;
  const isOutdated = (): boolean => {
    const { nodeId, phase, members } = node.status();
    if (phase === 'stopped' || phase === 'failed') return false;
    return namesMember(members, nodeId) && members.addresses?.[nodeId] !== address;
  };
  const update = async (): Promise<void> => {
    try {
      // The applied membership may be old.
      await node.readBarrier();
      if (isOutdated()) await node.changeMembership([{ type: 'update', id: node.status().nodeId, address }]);
    } catch (err) {
      reportIfProgrammingError(err);
      logger.debug({ err, address }, 'could not record the address of this node');
    }
    timer = undefined;
    check();
  };
  const check = (): void => {
    if (timer === undefined && isOutdated()) timer = clock.setTimer(delayMs, () => void update());
  };
  const unsubscribe = node.subscribe(({ type }) => type === 'membership' && check());
  check();
  return () => {
    unsubscribe();
    timer?.cancel();
  };
}
