/** A cluster of one compacts its log, and adds a second node, which starts from the snapshot. */
import assert from 'node:assert/strict';
import {
  ConfChangeTransition,
  ConfChangeType,
  type ConfState,
  createConfState,
  createInitialSnapshot,
  createRaft,
  decodeConfChange,
  type Entry,
  isRaftError,
  type LogIndex,
  MemoryStorage,
  type Message,
  MessageType,
  nodeId,
  type Raft,
} from '@streambus/raft';
import { createSeededRandom } from '@streambus/runtime/testing';

const encode = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));
const decode = <T>(bytes: Uint8Array): T => JSON.parse(new TextDecoder().decode(bytes)) as T;
const network: Message[] = [];

class Replica {
  state: string[] = [];
  readonly storage: MemoryStorage;
  readonly raft: Raft;
  #applied: LogIndex;
  #members: ConfState;

  constructor(id: number, storage: MemoryStorage) {
    this.storage = storage;
    const { index, confState } = storage.snapshot().metadata;
    [this.#applied, this.#members] = [index, confState];
    const options = {
      id: nodeId(id),
      applied: index,
      strict: true,
      electionTimeoutTicks: 10,
      heartbeatTimeoutTicks: 1,
    };
    this.raft = createRaft(options, { storage, random: createSeededRandom(id) });
  }

  work(): void {
    const { raft, storage } = this;
    while (raft.hasReady()) {
      const { snapshot, entries, hardState, messages, committedEntries } = raft.ready();
      if (snapshot !== undefined) {
        storage.applySnapshot(snapshot);
        [this.#applied, this.#members] = [snapshot.metadata.index, snapshot.metadata.confState];
        this.state = decode(snapshot.data);
      }
      storage.append(entries);
      if (hardState !== undefined) storage.setHardState(hardState);
      network.push(...messages);
      for (const entry of committedEntries) this.#apply(entry);
      raft.advance();
    }
  }

  #apply(entry: Entry): void {
    try {
      const change = decodeConfChange(entry);
      if (change !== undefined) this.#members = this.raft.applyConfChange(change);
      else if (entry.data.length > 0) this.state.push(decode(entry.data));
    } catch (error) {
      // Every node skips the same changes, such as the removal of the last voter.
      if (!isRaftError(error, 'RAFT_CONF_CHANGE_INVALID')) throw error;
    }
    this.#applied = entry.index;
  }

  /** Replaces the log up to the last applied entry by the state and the membership at that entry. */
  compact(): void {
    this.storage.createSnapshot(this.#applied, this.#members, encode(this.state));
    this.storage.compact(this.#applied);
  }
}

/** Delivers all messages. A snapshot that has arrived is reported, because the follower gets no entries before. */
function exchange(...replicas: readonly Replica[]): void {
  do {
    for (const message of network.splice(0)) {
      replicas[message.to - 1]?.raft.step(message);
      if (message.type === MessageType.snapshot)
        replicas[message.from - 1]?.raft.reportSnapshot(message.to, 'finished');
    }
    for (const replica of replicas) replica.work();
  } while (network.length > 0);
}

function changeNode2(type: ConfChangeType) {
  const changes = [{ type, nodeId: nodeId(2) }];
  return { transition: ConfChangeTransition.auto, changes, context: new Uint8Array() };
}

const one = new Replica(1, new MemoryStorage(createInitialSnapshot(createConfState([nodeId(1)]))));
one.raft.campaign();
exchange(one);
one.raft.propose(['a', 'b'].map(encode));
exchange(one);

// This change is committed, and then skipped.
const removal = [{ type: ConfChangeType.removeNode, nodeId: nodeId(1) }];
one.raft.proposeConfChange({ transition: ConfChangeTransition.auto, changes: removal, context: new Uint8Array() });
exchange(one);
assert.deepEqual(one.raft.status().confState.voters, [1]);

// Node 2 starts empty. As a learner it receives the log, and does not vote.
const two = new Replica(2, new MemoryStorage());
one.raft.proposeConfChange(changeNode2(ConfChangeType.addLearnerNode));
exchange(one, two);
one.compact(); // A new member needs a snapshot that was taken after it was added.
one.raft.tick();
exchange(one, two);
assert.deepEqual(two.state, ['a', 'b']);

one.raft.proposeConfChange(changeNode2(ConfChangeType.addNode));
exchange(one, two);
one.raft.propose([encode('c')]);
exchange(one, two);
assert.deepEqual(
  [two.state, two.raft.status().confState.voters],
  [
    ['a', 'b', 'c'],
    [1, 2],
  ],
);
