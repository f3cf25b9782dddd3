import { connect } from 'node:net';
import { createInterface } from 'node:readline';

/** A broker and a store on one kind of file system. Each has its own disk, so that neither's syncs help the other. */
export interface Site {
  readonly fileSystem: 'ext4' | 'xfs';
  readonly brokerDirectory: string;
  readonly storeDirectory: string;
  /** The broker's port, in the guest and on the host. */
  readonly port: number;
}

export const moments = ['segment roll', 'compaction', 'end of a compaction', 'snapshot', 'end of a snapshot'] as const;

export type Moment = (typeof moments)[number];

/** What `programs/power-loss-server.ts` does in the guest. */
export interface Calls {
  /** Describes the files. Before the starts, that is what the power loss has left. */
  inspect(site: Site): Promise<{ segments: number; isCompacting: boolean; isSnapshotting: boolean }>;
  startBroker(site: Site): Promise<void>;
  /** Resolves when the started broker reports a damaged partition, whose readers would wait until their timeout. */
  damage(site: Site): Promise<string>;
  /** Resolves with the index of the snapshot from which it has started. */
  startStore(site: Site): Promise<number>;
  rows(site: Site): Promise<(readonly [key: string, value: string])[]>;
  /** Null deletes the row. */
  write(site: Site, key: string, value: string | null): Promise<void>;
  saveCompileCache(): Promise<void>;
  /**
   * Blocks the process forever at the `count`th change of a file that marks the moment, and resolves. Otherwise the
   * moment would be over before the power is cut.
   */
  freezeAt(site: Site, moment: Moment, count: number): Promise<void>;
}

export type Call = <Name extends keyof Calls>(
  name: Name,
  ...parameters: Parameters<Calls[Name]>
) => ReturnType<Calls[Name]>;

/** Calls reject when the connection has closed. */
export function connectToServer(port: number): Call {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  const closed = new Promise<never>((_, reject) => {
    socket.once('close', () => reject(new Error('the connection to the guest has closed')));
  });
  // An error is followed by `close`.
  const lines = createInterface(socket).on('error', () => {});
  const pending: PromiseWithResolvers<unknown>[] = [];
  lines.on('line', (line) => {
    // The power loss can cut the last line.
    if (!line.endsWith('}')) return;
    const { id, result, error } = JSON.parse(line) as { id: number; result?: unknown; error?: string };
    if (error === undefined) pending[id]?.resolve(result);
    else pending[id]?.reject(new Error(error));
  });
  return ((name, ...parameters) => {
    const response = Promise.withResolvers<unknown>();
    socket.write(`${JSON.stringify({ id: pending.push(response) - 1, name, parameters })}\n`);
    return Promise.race([response.promise, closed]);
  }) as Call;
}
