import { nodeId } from '@streambus/raft';
import { expect, it } from 'vitest';
import { newLeader } from './scripted-node.ts';

it('a position in a heartbeat response ends the probe if it matches, and commits nothing', () => {
  const node = newLeader();
  node.receive('heartbeatResponse', { index: 5, logTerm: 2 });
  expect(node.progress(2)?.state).toBe('probe');
  node.receive('heartbeatResponse', { index: 5, logTerm: 3 });
  expect([node.raft.commit, node.progress(2)]).toMatchObject([2, { state: 'replicate', match: 0, next: 6 }]);
  node.raft.reportUnreachable(nodeId(2));
  expect(node.progress(2)).toMatchObject({ state: 'probe', match: 0, next: 6 });
});

it('a follower that has lost the position that it reported is sent those entries again', () => {
  const node = newLeader();
  node.receive('heartbeatResponse', { index: 5, logTerm: 3 });
  const reject = () => node.receive('appendResponse', { reject: true, index: 5, rejectHint: 3, logTerm: 2 });
  reject();
  expect(reject()).toEqual(['append>2 index=3 logTerm=2 commit=2 entries=4,5']);
});
