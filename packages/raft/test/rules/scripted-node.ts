import {
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  type ConfState,
  createConfState,
  createMessage,
  createRaft,
  decodeConfChange,
  type Entry,
  EntryType,
  emptyBytes,
  encodeConfChange,
  logIndex,
  MemoryStorage,
  type Message,
  type MessageFields,
  MessageType,
  type MessageTypeName,
  messageTypeName,
  nodeId,
  type ProgressStatus,
  type Raft,
  type RaftOptions,
  type Snapshot,
  term,
} from '@streambus/raft';
import { assert, silentLogger } from '@streambus/runtime';

/** An entry's term, or its term and its membership change. */
type Content = number | readonly [number, ConfChangeV2];

export type Fields = { readonly [Name in keyof Message]?: Message[Name] extends number ? number : Message[Name] };

export interface Setup extends Partial<RaftOptions> {
  readonly log?: readonly Content[];
  readonly storedTerm?: number;
  readonly vote?: number;
}

export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (data: Uint8Array): string => new TextDecoder().decode(data);

export const members = (voters: number[], learners: number[] = []): ConfState =>
  createConfState(voters.map(nodeId), learners.map(nodeId));

export function change(type: keyof typeof ConfChangeType, ...ids: number[]): ConfChangeV2 {
  const changes = ids.map((id) => ({ type: ConfChangeType[type], nodeId: nodeId(id) }));
  return { transition: ConfChangeTransition.auto, changes, context: emptyBytes };
}

export function entriesFrom(first: number, ...contents: readonly Content[]): Entry[] {
  return contents.map((content, at) => {
    const index = logIndex(first + at);
    return typeof content === 'number'
      ? { index, term: term(content), type: EntryType.normal, data: emptyBytes }
      : { index, term: term(content[0]), ...encodeConfChange(content[1]) };
  });
}

/** The entries of a forwarded proposal or of a read. */
export const carrying = (text: string): Entry[] => entriesFrom(0, 0).map((entry) => ({ ...entry, data: bytes(text) }));

export function snapshotAt(index: number, of: number, confState = members([1, 2, 3])): Snapshot {
  return { data: emptyBytes, metadata: { index: logIndex(index), term: term(of), confState } };
}

/**
 * Node 1 of the voters 1 to 3, whose peers the test plays. It starts in term 2, and its election timeout is always 10.
 *
 * ```text
 * index   1  2  3  4
 * term    1  1  2  2      committed and applied up to 2
 * ```
 *
 * Inputs return all that they cause, one line for each message or read, so that a stray one fails the test too.
 */
export class ScriptedNode {
  readonly raft: Raft;
  readonly storage = new MemoryStorage();
  /** The warnings and errors that were logged. */
  readonly problems: string[] = [];

  constructor({ log = [1, 1, 2, 2], storedTerm = 2, vote = 0, ...options }: Setup = {}) {
    const { storage } = this;
    const applied = options.applied ?? logIndex(2);
    storage.append(entriesFrom(1, ...log));
    storage.setHardState({ term: term(storedTerm), vote: nodeId(vote), commit: applied });
    const record = (_fields: unknown, text = ''): void => void this.problems.push(text);
    const random = { uint32: () => 0, below: () => 0, bytes: (length: number) => new Uint8Array(length) };
    const defaults = {
      id: nodeId(1),
      electionTimeoutTicks: 10,
      heartbeatTimeoutTicks: 1,
      confState: members([1, 2, 3]),
    };
    const logger = { ...silentLogger, warn: record, error: record };
    this.raft = createRaft({ ...defaults, applied, ...options }, { storage, random, logger });
  }

  /** The role, the term and the known leader. */
  get state(): string {
    const { role, term, leader } = this.raft;
    return `${role} in ${term}${role === 'follower' && leader !== 0 ? ` of ${leader}` : ''}`;
  }

  progress(id: number): ProgressStatus | undefined {
    return this.raft.status().progress.get(id);
  }

  /** Delivers a message, by default from node 2 in the current term, and leaves the work that it causes undone. */
  step(type: MessageTypeName, fields: Fields = {}): void {
    const message = { type: MessageType[type], from: 2, to: 1, term: this.raft.term, ...fields };
    this.raft.step(createMessage(message as MessageFields));
  }

  receive(type: MessageTypeName, fields: Fields = {}): string[] {
    this.step(type, fields);
    return this.work();
  }

  acknowledge(from: number, index: number = this.raft.lastIndex): string[] {
    return this.receive('appendResponse', { from, index });
  }

  call(action: (raft: Raft) => void): string[] {
    action(this.raft);
    return this.work();
  }

  tick(count = 1): string[] {
    return Array.from({ length: count }, () => this.call((raft) => raft.tick())).flat();
  }

  campaign(): string[] {
    return this.call((raft) => raft.campaign());
  }

  propose(...texts: string[]): string[] {
    return this.call((raft) => raft.propose(texts.map(bytes)));
  }

  read(context: string): string[] {
    return this.call((raft) => raft.readIndex(bytes(context)));
  }

  transferTo(id: number): string[] {
    return this.call((raft) => raft.transferLeadership(nodeId(id)));
  }

  /** Applies a change without an entry for it. */
  apply(committed: ConfChangeV2): string[] {
    return this.call((raft) => raft.applyConfChange(committed));
  }

  compact(index: number, confState = this.raft.status().confState): void {
    this.storage.createSnapshot(logIndex(index), confState, emptyBytes);
    this.storage.compact(logIndex(index));
  }

  work(): string[] {
    const { raft, storage } = this;
    const output: string[] = [];
    for (let batches = 0; raft.hasReady(); batches += 1) {
      assert(batches < 100, 'the node never runs out of work');
      const ready = raft.ready();
      if (ready.snapshot !== undefined) storage.applySnapshot(ready.snapshot);
      storage.append(ready.entries);
      if (ready.hardState !== undefined) storage.setHardState(ready.hardState);
      output.push(...ready.readStates.map(({ context, index }) => `read ${textOf(context)} at ${index}`));
      output.push(...ready.messages.map((message) => this.describe(message)));
      for (const committed of ready.committedEntries.map(decodeConfChange))
        if (committed) raft.applyConfChange(committed);
      raft.advance();
    }
    return output;
  }

  /** `TYPE>RECIPIENT` and each field that is set. `from` and `term` are left out if they are the node's own. */
  describe(message: Message): string {
    const name = (id: number): string | number => (id > 99 ? 'thread' : id);
    const parts = [`${messageTypeName(message.type)}>${name(message.to)}`];
    if (message.from !== 1) parts.push(`from=${name(message.from)}`);
    if (message.term !== this.raft.term) parts.push(`term=${message.term}`);
    if (message.reject) parts.push('reject');
    const { index, logTerm, commit, rejectHint, vote } = message;
    const entries = message.entries.map((entry) => entry.index || textOf(entry.data)).join();
    const rest = { entries, context: textOf(message.context), snapshot: message.snapshot?.metadata.index };
    for (const [field, value] of Object.entries({ index, logTerm, commit, rejectHint, vote, ...rest })) {
      if (value) parts.push(`${field}=${value}`);
    }
    return [...parts, ...message.responses.map((response) => `[${this.describe(response)}]`)].join(' ');
  }
}

/** A follower of node 2 in term 2. */
export function follower(setup?: Setup): ScriptedNode {
  const node = new ScriptedNode(setup);
  node.receive('heartbeat');
  return node;
}

/** A candidate in term 3 that has its own vote. */
export function candidate(setup?: Setup): ScriptedNode {
  const node = new ScriptedNode(setup);
  node.receive('timeoutNow');
  return node;
}

/** The leader of term 3. It has sent entry 5, and no peer has responded. */
export function newLeader(setup?: Setup): ScriptedNode {
  const node = candidate(setup);
  const { voters, votersOutgoing } = node.raft.status().confState;
  for (const from of [...voters, ...votersOutgoing]) node.receive('voteResponse', { from });
  return node;
}

/** The leader of term 3. All peers have entry 5, and were told that it is committed. */
export function leader(setup?: Setup): ScriptedNode {
  const node = newLeader(setup);
  for (const id of node.raft.status().progress.keys()) node.acknowledge(id);
  return node;
}
