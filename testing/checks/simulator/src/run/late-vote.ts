import { noNode } from '@streambus/raft';
import type { Cluster } from '../cluster/cluster.ts';
import type { Trace } from '../setup/trace.ts';
import type { World } from '../world/world.ts';

/** Longer than a heartbeat interval and a round trip, and shorter than the idle timeout of a connection. */
const lateUs = 400_000;

/**
 * Makes a node vote in a term that it has already stored, so that the vote is all that it has to write. Random faults
 * rarely do: with pre-vote, a voter nearly always learns of a term from the request that it grants.
 *
 * The leader transfers its leadership over a slow link back from the successor. A third node tells it the new term, in
 * response to a heartbeat, before the successor's vote request arrives.
 *
 * @returns whether it went that way
 */
export async function provokeLateVote(world: World, cluster: Cluster, trace: Trace): Promise<boolean> {
  const { leader } = cluster;
  if (leader?.life === undefined) return false;
  const { node, watch, process } = leader.life;
  const others = node.status().members.voters.filter((id) => id !== leader.id && cluster.member(id).serves);
  const [successor] = others;
  if (successor === undefined || others.length < 2) return false;
  trace.line('run', `transfers the leadership to node ${successor}, whose link to node ${leader.id} is slow`);
  cluster.network.link(cluster.member(successor).machine, leader.machine).delayUs += lateUs;
  // The call may time out before the successor's messages arrive.
  process.wakeAfter(1, 'input', () => void node.transferLeadership(successor).catch(() => {}));
  const term = watch.term + 1;
  const untilUs = world.nowUs + 3 * lateUs;
  for (const vote of [noNode, successor]) {
    if (!(await world.runUntil(() => watch.hardState?.term === term && watch.hardState.vote === vote, untilUs)))
      return false;
  }
  // The response waits for the disk.
  await world.run(50_000);
  return true;
}
