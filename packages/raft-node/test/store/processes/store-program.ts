import {
  defineTable,
  type MembershipChange,
  RaftNodeError,
  type Row,
  type StartStoreOptions,
  type Store,
  startStore,
  type Transaction,
} from '@streambus/raft-node';
import { sendEvent, serveCalls } from '@streambus-testing/processes';
import { decodeEntry, encodeEntry } from '../../../src/store/entry.ts';
import { isCommitted, StoreMachine } from '../../../src/store/store-machine.ts';
import { isSweep, type PlantedBug, plantedBugs, plantedIndexBugs } from '../planted-bugs.ts';
import { type Definitions, tablesOf } from './definitions.ts';
import { type Expiry, execute, hasWrites, OddSum, type Output, type Program, readEverything } from './program.ts';

export interface Request {
  readonly id: string;
  readonly program: Program;
  /** `read` is only for programs without writes. */
  readonly method: 'transact' | 'read';
  readonly timeoutMs: number;
}

export type Response = Output | 'rejected' | 'unknown';

/** This node has applied the writes of these requests. */
export interface AppliedEvent {
  readonly type: 'applied';
  readonly ids: readonly string[];
}

/** This node has applied a sweep. */
export interface SweptEvent {
  readonly type: 'swept';
  readonly index: number;
  readonly program: readonly Expiry[];
  /** A request that committed earlier. A sweep has no caller, so its operation begins with that request. */
  readonly follows: string | undefined;
}

/** The output of each request that wrote, by its id. Transactions never read it, so it adds no conflicts. */
const receipts = defineTable<Output>({ name: 'receipts' });
let store: Store;

function plant(bug: PlantedBug): void {
  if (bug.skipsReview) StoreMachine.prototype.reviewProposals = (proposals) => proposals;
  const { apply } = StoreMachine.prototype;
  StoreMachine.prototype.apply = function (applied) {
    return apply.call(this, { ...applied, data: encodeEntry(bug(decodeEntry(applied.data))) });
  };
}

function reportSweeps(definitions: Definitions): void {
  const { apply } = StoreMachine.prototype;
  let follows: string | undefined;
  StoreMachine.prototype.apply = function (applied) {
    const result = apply.call(this, applied);
    if (!isCommitted(result)) return result;
    const entry = decodeEntry(applied.data);
    follows = entry.writes.find(({ table }) => table === receipts.name)?.key ?? follows;
    if (isSweep(entry)) {
      const dueDivisor = definitions[entry.origin]?.dueDivisor;
      const program = entry.writes.map(({ table, key }): Expiry => ({ type: 'expire', table, key, dueDivisor }));
      sendEvent<SweptEvent>({ type: 'swept', index: applied.index, program, follows });
    }
    return result;
  };
}

async function reportReceipts(): Promise<void> {
  for await (const rows of store.watch(receipts)) {
    sendEvent<AppliedEvent>({ type: 'applied', ids: Array.from(rows, ({ key }) => key) });
  }
}

const commands = {
  async start(
    options: StartStoreOptions,
    bugName: string | undefined,
    definitions: Definitions | undefined,
  ): Promise<void> {
    if (bugName !== undefined) plant((plantedBugs[bugName] ?? plantedIndexBugs[bugName]) as PlantedBug);
    if (definitions !== undefined) reportSweeps(definitions);
    const definition = definitions?.[options.nodeId];
    store = await startStore({ ...options, ...(definition && { tables: tablesOf(definition), expiryGraceMs: 50 }) });
    // If the node fails, the rejection ends this process, and that fails the test. A removal only ends the watch.
    void reportReceipts().catch((error: unknown) => {
      if (!store.node.status().isRemoved) throw error;
    });
  },
  async run({ id, program, method, timeoutMs }: Request): Promise<Response> {
    const options = { signal: AbortSignal.timeout(timeoutMs) };
    const withReceipt = (tx: Transaction): Output => {
      const output = execute(program, tx);
      if (hasWrites(program)) tx.set(receipts, id, output);
      return output;
    };
    try {
      if (method === 'read') return await store.read((view) => execute(program, view), options);
      return await store.transact(withReceipt, options);
    } catch (thrown) {
      if (thrown instanceof OddSum) return thrown.output;
      if (thrown instanceof RaftNodeError) return thrown.outcome;
      throw thrown;
    }
  },
  readAll: (): Promise<{ output: Output; receipts: Row<Output>[] }> =>
    store.read((view) => ({ output: execute(readEverything, view), receipts: view.list(receipts) })),
  /** Resolves when this node has caught up. */
  async leader(): Promise<number> {
    await store.node.readBarrier();
    return store.node.status().leader;
  },
  async isVoter(): Promise<boolean> {
    await store.node.readBarrier();
    const { members, nodeId } = store.node.status();
    return members.voters.includes(nodeId);
  },
  /** @returns false if the change should be tried again */
  changeMembership: (change: MembershipChange): Promise<boolean> =>
    store.node.changeMembership([change]).then(
      () => true,
      (thrown: unknown) => (thrown instanceof RaftNodeError && thrown.retriable ? false : Promise.reject(thrown)),
    ),
};

export type Commands = typeof commands;

serveCalls(commands);
