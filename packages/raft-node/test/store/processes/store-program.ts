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
import { StoreMachine } from '../../../src/store/store-machine.ts';
import { type PlantedBug, plantedBugs } from '../planted-bugs.ts';
import { execute, hasWrites, OddSum, type Output, type Program, readEverything } from './program.ts';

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

/** The output of each request that wrote, by its id. Transactions never read it, so it adds no conflicts. */
const receipts = defineTable<Output>({ name: 'receipts' });
let store: Store;

function plant(bug: PlantedBug): void {
  const { apply } = StoreMachine.prototype;
  StoreMachine.prototype.apply = function (applied) {
    return apply.call(this, { ...applied, data: encodeEntry(bug(decodeEntry(applied.data))) });
  };
}

async function reportReceipts(): Promise<void> {
  for await (const rows of store.watch(receipts)) {
    sendEvent<AppliedEvent>({ type: 'applied', ids: Array.from(rows, ({ key }) => key) });
  }
}

const commands = {
  async start(options: StartStoreOptions, bugName: string | undefined): Promise<void> {
    if (bugName !== undefined) plant(plantedBugs[bugName] as PlantedBug);
    store = await startStore(options);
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
  /** @returns false if the change should be tried again */
  changeMembership: (change: MembershipChange): Promise<boolean> =>
    store.node.changeMembership([change]).then(
      () => true,
      (thrown: unknown) => (thrown instanceof RaftNodeError && thrown.retriable ? false : Promise.reject(thrown)),
    ),
};

export type Commands = typeof commands;

serveCalls(commands);
