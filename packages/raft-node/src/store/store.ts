import { type Clock, checkFields, is } from '@streambus/runtime';
import { optionalSignal, signalOf } from '../api/call-options.ts';
import type { RaftNode } from '../api/raft-node.ts';
import type { Store, StoreCallOptions, StoreView, Transaction } from './api.ts';
import { beforeWriting, type Wait } from './calls.ts';
import { exportTables } from './export.ts';
import { rowsOf } from './rows.ts';
import { sizeOf } from './size.ts';
import type { StoreMachine } from './store-machine.ts';
import { definitionOf } from './table.ts';
import { checkSynchronous, invalidTransaction, runRead } from './transaction.ts';
import { Transactor, type TransactorSettings } from './transactor.ts';
import { createView } from './view.ts';
import { watchTable } from './watch.ts';

/** Transactions retry a proposal that outlasts its leader, so the node must not warn that one has failed. */
export function withStoreDefaults<Options extends { readonly waitsForOutcome?: boolean | undefined }>(
  options: Options,
): Options & { readonly waitsForOutcome: boolean } {
  return { ...options, waitsForOutcome: options.waitsForOutcome ?? false };
}

/** @param node - runs `machine` */
export function createStore<Node extends RaftNode>(
  node: Node,
  machine: StoreMachine,
  settings: TransactorSettings,
  clock: Clock,
): Store<Node> {
  const transactor = new Transactor(node, machine, settings, clock);
  let isInTransaction = false;

  /** A read that bypasses `tx` is not checked for conflicts, and a nested write would be repeated with each run. */
  function refuseInTransaction(name: string): void {
    if (isInTransaction) throw invalidTransaction(`store.${name} is used inside a transaction; use its argument tx`);
  }

  async function transact<Result>(run: (tx: Transaction) => Result, options?: StoreCallOptions): Promise<Result> {
    checkSynchronous('transact', run);
    const guarded = (tx: Transaction): Result => {
      isInTransaction = true;
      try {
        return run(tx);
      } finally {
        isInTransaction = false;
      }
    };
    return transactor.transact(guarded, waitOf('transact', options));
  }

  async function read<Result>(run: (view: StoreView) => Result, options?: StoreCallOptions): Promise<Result> {
    checkSynchronous('read', run);
    await beforeWriting(node.readBarrier(waitOf('read', options)));
    return runRead(run, rowsOf(machine.tables));
  }

  return {
    node: withoutProposals(node),
    local: createView(() => {
      refuseInTransaction('local');
      return rowsOf(machine.tables);
    }),
    // A nested call throws instead of rejecting, so that the enclosing transaction fails.
    transact(run, options) {
      refuseInTransaction('transact');
      return transact(run, options);
    },
    read(run, options) {
      refuseInTransaction('read');
      return read(run, options);
    },
    watch: (table, options) => watchTable(node, machine, definitionOf(table), waitOf('watch', options)),
    async export(options) {
      if (options !== undefined)
        checkFields('export', options, { signal: optionalSignal, local: is.optional(is.boolean) });
      const wait = options?.signal === undefined ? {} : { signal: options.signal };
      if (options?.local !== true) await beforeWriting(node.readBarrier(wait));
      return exportTables(machine.tables, clock, wait);
    },
    status: () => ({
      ...sizeOf(machine.tables),
      warningBytes: machine.warningBytes,
      ...transactor.calls,
      skippedEntries: machine.skippedEntries,
    }),
    stop: () => node.stop(),
    [Symbol.asyncDispose]: () => node.stop(),
  };
}

function waitOf(call: string, options: StoreCallOptions | undefined): Wait {
  const signal = signalOf(call, options as Wait | undefined);
  return signal === undefined ? {} : { signal };
}

const proposingMethods = new Set<PropertyKey>(['propose', 'proposeOnce', 'prepare', 'openSession']);

/** An entry that is not a transaction would be skipped, or stop every replica if it is the first. */
function withoutProposals<Node extends RaftNode>(node: Node): Node {
  return new Proxy(node, {
    get(target, name) {
      if (proposingMethods.has(name)) {
        const message = `${String(name)} is not available on the node of a store; write with store.transact`;
        return () => Promise.reject(invalidTransaction(message));
      }
      const member: unknown = Reflect.get(target, name);
      // Methods use private fields, which a proxy does not have.
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });
}
