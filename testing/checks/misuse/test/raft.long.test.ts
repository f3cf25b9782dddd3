import {
  ConfChangeTransition,
  ConfChangeType,
  createConfState,
  createInitialSnapshot,
  createMessage,
  EntryType,
  logIndex,
  MemoryStorage,
  MessageType,
  nodeId,
  type Raft,
  term,
} from '@streambus/raft';
import { misuse, reasons } from '../src/misuse.ts';

const bytes = Uint8Array.of(1);
const [one, two] = [nodeId(1), nodeId(2)];
const members = createConfState([one], [two]);
const initial = createInitialSnapshot(members);
const entry = { term: term(1), index: logIndex(2), type: EntryType.normal, data: bytes };
const change = {
  transition: ConfChangeTransition.auto,
  changes: [{ type: ConfChangeType.addLearnerNode, nodeId: nodeId(3) }],
  context: new Uint8Array(),
};
const storages = new WeakMap<object, MemoryStorage>();

/** Makes the only voter the leader, unless it is. */
function lead(raft: Raft, storage: MemoryStorage | undefined): void {
  raft.campaign();
  while (raft.hasReady()) {
    const { entries, hardState } = raft.ready();
    storage?.append(entries);
    if (hardState !== undefined) storage?.setHardState(hardState);
    raft.advance();
  }
}

function withEntries(storage: MemoryStorage): void {
  storage.append([{ ...entry, index: logIndex(storage.lastIndex() + 1) }]);
}

await misuse('@streambus/raft', {
  opaque: ['Storage', 'MemoryStorage'],
  examples: {
    createRaft: {
      args(t) {
        const storage = new MemoryStorage(initial);
        storages.set(t, storage);
        const options = { id: one, electionTimeoutTicks: 10, heartbeatTimeoutTicks: 1 };
        return [options, { storage, random: t.random, logger: t.logger }];
      },
      complete: (raft: Raft, t) => lead(raft, storages.get(t)),
    },
    'createRaft().step': () => [createMessage({ type: MessageType.propose, from: two, to: one, entries: [entry] })],
    'createRaft().propose': () => [[bytes]],
    'createRaft().proposeConfChange': () => [change],
    'createRaft().applyConfChange': () => [change],
    'createRaft().readIndex': () => [bytes],
    'createRaft().transferLeadership': () => [two],
    'createRaft().reportUnreachable': () => [two],
    'createRaft().reportSnapshot': () => [two, 'finished'],
    'testing:createMemoryCluster': () => [{ voters: 1, seed: 1 }],
    MemoryStorage: { args: () => [initial], complete: withEntries },
    'MemoryStorage().append': () => [[entry]],
    'MemoryStorage().setHardState': () => [{ term: 1, vote: 1, commit: 1 }],
    'MemoryStorage().applySnapshot': () => [{ data: bytes, metadata: { index: 5, term: 1, confState: members } }],
    'MemoryStorage().createSnapshot': () => [2, members, bytes],
    'MemoryStorage().compact': () => [2],
  },
  exempt: {
    [reasons.errorClass]: 'RaftError',
    [reasons.brokerPart]: 'MemoryStorage().entries MemoryStorage().term',
    [reasons.pure]: `decodeConfChange encodeConfChange isConfChangeV1 toConfChangeV2 createConfState namesMember entryBytes
      isProposalDropped isRaftError hardStatesEqual isEmptyHardState isLocalThread logIndex nodeId term createMessage
      isLocalMessage isResponseMessage messageTypeName createInitialSnapshot isEmptySnapshot`,
    [reasons.testTool]: `testing:createMemoryCluster() testing:MemoryNode testing:MemoryNode()
      testing:runRandomSchedule testing:SafetyCheck testing:SafetyCheck() testing:storageCompliance`,
  },
});
