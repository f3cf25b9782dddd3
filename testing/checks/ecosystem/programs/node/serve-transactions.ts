import { createInterface } from 'node:readline';
import { partitions, topic } from './serve-commands.ts';

/** Where `move` writes to. */
export const output = `${topic}-output`;
/** The transactional id and the consumer group of `move`. */
export const mover = `${topic}-mover`;

/** What a client is asked to do; see the package's README. */
export interface TransactionCommands {
  write(first: number, count: number, isCommit: boolean): Promise<void>;
  move(count: number, isCommit: boolean): Promise<readonly string[]>;
}

/** The records of `write`, for one partition after the other: a send to several goes wrong in some clients when their leader is lost. */
export function recordsFrom(first: number, count: number): readonly (readonly WrittenRecord[])[] {
  return partitions.map((partition) =>
    Array.from({ length: count }, (_, index) => ({ partition, value: String(first + index) })),
  );
}

interface WrittenRecord {
  readonly partition: number;
  readonly value: string;
}

/** Runs the commands on stdin, one after the other. */
export async function serveTransactions(client: TransactionCommands): Promise<void> {
  for await (const line of createInterface(process.stdin)) {
    const [name, ...words] = line.split(' ');
    const isCommit = words.at(-1) === 'commit';
    const [first = 0, second = 0] = words.map(Number);
    try {
      const response = await (name === 'write' ? client.write(first, second, isCommit) : client.move(first, isCommit));
      console.log(['=', ...(response ?? [])].join(' '));
    } catch (thrown) {
      console.log(`! ${String(thrown).replaceAll('\n', ' ')}`);
    }
  }
  process.exit(0);
}
