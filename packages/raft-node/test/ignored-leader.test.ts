import { expect, it } from 'vitest';
import { AssembledNodes, member } from './simulation/assembled-nodes.ts';

it('a joining node whose peers are down warns once that it ignores the leader', async () => {
  await using nodes = new AssembledNodes();
  const { node } = await nodes.start(1, { members: [1], peers: [] });
  await nodes.until(node.changeMembership([{ type: 'addLearner', ...member(2) }]));
  const { logger } = await nodes.start(2, { peers: [3] });
  await nodes.clock.advance(7000);
  expect(JSON.stringify(logger.lines).match(/ignores node 1, which leads/g)).toHaveLength(1);
});
