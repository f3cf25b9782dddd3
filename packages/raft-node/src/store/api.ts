import type { RaftNode } from '../api/raft-node.ts';
import type { StartedRaftNode, StartRaftNodeOptions } from '../api/start-options.ts';
import type { IndexValue } from './index-entry.ts';
import type { Table } from './table.ts';

/** The options of `startRaftNode`, without a state machine. `maxProposalBytes` limits the size of a transaction. */
export interface StartStoreOptions extends Omit<StartRaftNodeOptions, 'stateMachine'>, StoreTableOptions {
  /**
   * This node refuses a transaction whose rows would grow `bytes` plus `indexBytes` of `status()` beyond this, with
   * `RAFT_NODE_STORAGE_FULL`. Those that do not grow `bytes` always pass. Index entries count once their rows are
   * committed, so they can exceed the limit, as can concurrent transactions of other nodes. Default: none.
   */
  readonly maxBytes?: number | undefined;
}

export interface StoreTableOptions {
  /** The tables whose `indexes` and `expiresAt` this node maintains. Others need not be listed. Nodes may differ. */
  readonly tables?: readonly Table<unknown, never>[] | undefined;
  /** How long owners have to renew their rows after an election or a stall of the leader. Default 10,000. */
  readonly expiryGraceMs?: number | undefined;
}

export interface StoreCallOptions {
  /** Ends the wait. Without it or `timeoutMs`, a call waits until this node reaches a leader with a majority. */
  readonly signal?: AbortSignal | undefined;
  /** Ends the wait after this time, with `RAFT_NODE_ABORTED` like the signal. */
  readonly timeoutMs?: number | undefined;
}

export interface WatchOptions {
  /** Ends the watch, without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Only rows whose keys begin with this. Writes to other rows do not wake the watcher. */
  readonly prefix?: string | undefined;
  /**
   * The first step has every transaction acknowledged before it was requested. The watch fails with
   * `RAFT_NODE_NOT_LEADER` if this node cannot catch up with a leader for three election timeouts, then or later.
   * That time restarts while all peers found the cluster with `whenEmpty: 'enroll'`, or a leader enrolls this node.
   * Default false: on a node that is cut off, the watch is silent.
   */
  readonly requireLeader?: boolean | undefined;
}

export interface StoreStopOptions {
  /** The longest wait for calls in progress and for the transfer of leadership, together. Default 0. */
  readonly drainMs?: number | undefined;
}

export interface ExportOptions extends StoreCallOptions {
  /**
   * Exports {@link Store.local}, which may lack acknowledged transactions. It needs no other node, and also works
   * after this one has failed or stopped. Before it has joined, the error is `RAFT_NODE_NOT_CAUGHT_UP`. Default false.
   */
  readonly local?: boolean | undefined;
}

/** The amount of data in a store or an export. */
export interface StoreSize {
  readonly rows: number;
  /** The length of all keys and values, plus about two for each row. */
  readonly bytes: number;
  /** The tables that have rows, by name. */
  readonly tables: readonly { readonly name: string; readonly rows: number; readonly bytes: number }[];
}

/** One replica at the time of the call. `store.node.status()` has the state of Raft, and the waiting reads. */
export interface StoreStatus extends StoreSize {
  /** The node warns when `bytes` plus `indexBytes` reach this: a quarter of the heap limit (`--max-old-space-size`). */
  readonly warningBytes: number;
  /** Calls of `transact` in progress, at most 1,024. */
  readonly runningTransactions: number;
  /** Calls that wait behind those. Only their signals and timeouts limit them. */
  readonly waitingTransactions: number;
  /** Entries since the start that were not transactions, because a node runs another state machine. */
  readonly skippedEntries: number;
}

/** Selects rows by key. All given conditions apply. Keys compare as with `<`, by UTF-16 code unit. */
export interface ListOptions {
  readonly prefix?: string | undefined;
  /** The lowest key, inclusive. */
  readonly from?: string | undefined;
  /** Only keys above this one. Without `reverse`, pass the last key of a page to get the next page. */
  readonly after?: string | undefined;
  /** Only keys below this one. With `reverse`, pass the last key of a page to get the next page. */
  readonly before?: string | undefined;
  /** The maximum number of rows. Default: all. */
  readonly limit?: number | undefined;
  /** Starts at the highest key. */
  readonly reverse?: boolean | undefined;
}

/** Selects rows by an index, in the order of its values and then of keys. `limit` and `reverse` apply too. */
export interface LookupOptions<Value = unknown, Name = string, Indexed = IndexValue> {
  /** An index of the table's definition in the store's `tables`. Alone, it selects all rows of the index. */
  readonly index?: Name | undefined;
  /** `undefined` is refused, so that a missing value does not select all rows. */
  readonly equals?: Indexed;
  readonly range?: IndexRange<Indexed> | undefined;
  /** The last row of the previous page, even if it was changed or deleted since; or an unchanged copy of it. */
  readonly cursor?: Row<Value> | undefined;
}

/** Values of an index. All given conditions apply, and select only values of their own type. */
export interface IndexRange<Indexed = IndexValue> {
  readonly prefix?: (Indexed extends string ? string : never) | undefined;
  /** The lowest value, inclusive. */
  readonly from?: Indexed | undefined;
  /** Only values above this one. */
  readonly after?: Indexed | undefined;
  /** Only values below this one. */
  readonly before?: Indexed | undefined;
}

export interface Row<Value> {
  readonly key: string;
  readonly value: Value;
}

/** Reads tables. Values are copies: changing one does not change the store. */
export interface StoreView {
  /** @throws RaftNodeError `RAFT_NODE_VALUE_INVALID` if the table's schema or codec refuses the stored value */
  get<Value>(table: Table<Value, never>, key: string): Value | undefined;
  /**
   * Rows in the order of their keys, or of an index.
   *
   * @throws RaftNodeError as {@link get}; with an index, also if any row of the table cannot be indexed
   */
  list<
    Value,
    Indexes extends Readonly<Record<string, IndexValue>> = Readonly<Record<string, IndexValue>>,
    Name extends keyof Indexes & string = keyof Indexes & string,
  >(
    table: Table<Value, never, Indexes>,
    options?: ListOptions & LookupOptions<NoInfer<Value>, Name, NoInfer<Indexes>[Name]>,
  ): Row<Value>[];
}

/** Reads and writes tables. It sees its own writes, and is valid until the transaction's function returns. */
export interface Transaction extends StoreView {
  /**
   * @param value - encoded at once, so later changes to it have no effect
   * @throws RaftNodeError `RAFT_NODE_VALUE_INVALID`
   */
  set<Input>(table: Table<unknown, Input>, key: string, value: NoInfer<Input>): void;
  /** Does nothing if the key is absent. */
  delete(table: Table<unknown, never>, key: string): void;
}

/** One replica of a set of tables, which are held in memory. All calls work on any node. */
export interface Store<Node extends RaftNode = StartedRaftNode> extends AsyncDisposable {
  /** For membership changes, status, events and `whileLeader`. It refuses proposals of raw bytes. */
  readonly node: Node;
  /** This node's committed state. It needs no other node, and may lag behind writes that other nodes have made. */
  readonly local: StoreView;
  /**
   * Runs a synchronous function as a strictly serializable transaction, and resolves with its result when its writes
   * are durable on a majority and visible in {@link local}. They are applied once, also through elections.
   *
   * The function runs again if what it has read was outdated. It may use clocks and random numbers, but should have no
   * other effects. If it throws, nothing is written, and the call rejects with that exception once its reads are
   * confirmed. Calls that overlap may take effect in any order. A node runs 1,024 at a time, and the others wait.
   *
   * @throws RaftNodeError `RAFT_NODE_TRANSACTION_INVALID`, `RAFT_NODE_VALUE_INVALID`, `RAFT_NODE_TOO_LARGE`, and as
   *   {@link RaftNode.proposeOnce}. With the outcome `rejected` nothing was written. With `unknown`, all writes of one
   *   run may have been applied, or may still be
   */
  transact<Result>(run: (tx: Transaction) => Result, options?: StoreCallOptions): Promise<Result>;
  /**
   * Runs a synchronous function once, on a state that has every transaction acknowledged before the call
   * (linearizable). It writes nothing to the log.
   *
   * @throws RaftNodeError `RAFT_NODE_TRANSACTION_INVALID`, and as {@link RaftNode.readBarrier}
   */
  read<Result>(run: (view: StoreView) => Result, options?: StoreCallOptions): Promise<Result>;
  /**
   * Follows a table in {@link local}. The first step has all rows, and each later one the rows that differ from the
   * step before, in key order; a deleted row has the value `undefined`. A step covers whole transactions, and as many
   * as were applied meanwhile, so a slow consumer builds no queue. It ends when the store stops or the signal aborts.
   * If the table refuses a stored value, iterating the step throws `RAFT_NODE_VALUE_INVALID` after its other rows.
   *
   * @throws RaftNodeError `RAFT_NODE_REMOVED`, or the failure of the node
   */
  watch<Value>(
    table: Table<Value, never>,
    options?: WatchOptions,
  ): AsyncIterableIterator<Iterable<Row<Value | undefined>>>;
  /**
   * A backup of all tables, with every transaction acknowledged before the call. Transactions continue while it is
   * encoded. `foundStore` founds a new cluster from it. `streamExport` needs no memory for the whole backup.
   *
   * @throws RaftNodeError as {@link RaftNode.readBarrier}
   */
  export(options?: ExportOptions): Promise<Uint8Array>;
  status(): StoreStatus & {
    // Not in StoreStatus, because programs rely on all its members being present.
    /** The size of this node's indexes, including those for `expiresAt`. Absent if its `tables` define none. */
    readonly indexBytes?: number;
    /**
     * The nodes whose clocks differ by more than 5 seconds from the majority's time, by which rows expire.
     * `aheadMs` is negative for a clock that is behind. Absent if there are none, or if no table has `expiresAt`.
     */
    readonly wrongClocks?: readonly { readonly nodeId: number; readonly aheadMs: number }[];
  };
  /**
   * Lets calls in progress finish, transfers the leadership if this node has it, and stops. Calls that begin meanwhile
   * write nothing. They fail with `RAFT_NODE_STOPPED` at the end, as do those that outlast `drainMs`.
   */
  stop(options: StoreStopOptions | undefined): Promise<void>;
  /** Stops the node at once, also during a drain. Pending calls fail with `RAFT_NODE_STOPPED`. */
  stop(): Promise<void>;
}
