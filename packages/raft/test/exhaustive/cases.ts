import {
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  createConfState,
  emptyBytes,
  nodeId,
} from '../../src/index.ts';
import type { Bounds } from './search.ts';

const { addNode, removeNode } = ConfChangeType;

function changeOf(...changes: readonly (readonly [ConfChangeType, number])[]): ConfChangeV2 {
  const singles = changes.map(([type, id]) => ({ type, nodeId: nodeId(id) }));
  return { transition: ConfChangeTransition.auto, changes: singles, context: emptyBytes };
}

const anyNode = [1, 2, 3];
const threeVoters = { membership: createConfState(anyNode.map(nodeId)), options: { preVote: false } };
const twoVoters = {
  ...threeVoters,
  membership: createConfState([nodeId(1), nodeId(2)], [nodeId(3)]),
  candidates: [[1], [2, 3]],
  restarts: 1,
};
const learnerReplacesVoters = changeOf([removeNode, 1], [removeNode, 2], [addNode, 3]);

/** Searches for the ordinary tests. */
export const smallCases = {
  'one election': { ...threeVoters, candidates: [anyNode], restarts: 1 },
  'two leaders': { ...threeVoters, candidates: [[1], [2]] },
  'a proposal': { ...threeVoters, candidates: [[1]], proposals: 1 },
  'a leader removes itself': { ...threeVoters, candidates: [[1]], change: changeOf([removeNode, 1]), restarts: 1 },
} satisfies Record<string, Bounds>;

/** Searches for the long tests. */
export const largeCases = {
  'two elections': { ...threeVoters, candidates: [anyNode, anyNode] },
  'pre-vote': { ...threeVoters, options: { preVote: true }, candidates: [[1], [2]] },
  heartbeats: { ...threeVoters, candidates: [[1]], proposals: 1, heartbeats: true },
  'a proposal and a restart': { ...threeVoters, candidates: [[1], [2]], proposals: 1, restarts: 1 },
  'a simple change': { ...threeVoters, candidates: [[1], [2]], change: changeOf([removeNode, 1]) },
  'a change that an election reports': {
    membership: createConfState([nodeId(1), nodeId(2)]),
    options: { preVote: true },
    candidates: [[1], [2]],
    change: changeOf([removeNode, 1]),
    proposals: 1,
  },
  'a joint change that is left': { ...twoVoters, change: learnerReplacesVoters },
  'a joint change that is not left': {
    ...twoVoters,
    change: { ...learnerReplacesVoters, transition: ConfChangeTransition.jointExplicit },
  },
  // Nodes 1 and 3 have each led a term without replicating their entry: the start of the example at `advanceCommit`.
  'diverged logs': {
    ...threeVoters,
    options: { preVote: false, maxMessageBytes: 0 },
    term: 3,
    logs: [[2], [], [3]],
    candidates: [[1], [3]],
  },
} satisfies Record<string, Bounds>;
