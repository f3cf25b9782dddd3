import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

/** The partitions of the topic that a program works with. */
export const partitions: readonly number[] = [0, 1, 2];

/** Where a program works: `node PROGRAM BOOTSTRAP TOPIC`. The group's id is the topic's name. */
export const [bootstrap = '', topic = '']: readonly string[] = process.argv.slice(2);

/** How it authenticates over TLS, if it does. */
export interface Login {
  readonly mechanism: string;
  readonly user: string;
  /** With OAUTHBEARER it is a token. */
  readonly password: string;
  /** The certificates of the trusted authorities, as PEM text. */
  readonly authorities: string;
}

const { CLIENT_MECHANISM: mechanism, CLIENT_USER: user = '', CLIENT_PASSWORD: password = '', CLIENT_CA } = process.env;

/** Undefined: without TLS and a login. */
export const login: Login | undefined =
  mechanism && CLIENT_CA ? { mechanism, user, password, authorities: readFileSync(CLIENT_CA, 'utf8') } : undefined;

/** What a client is asked to do; see the package's README. */
export interface Commands {
  create(retentionMs: string): Promise<void>;
  describe(): Promise<readonly unknown[]>;
  alter(retentionMs: string): Promise<void>;
  produce(first: number, count: number): Promise<void>;
  consume(count: number): Promise<readonly string[]>;
  committed(): Promise<readonly unknown[]>;
  search(timeMs: number): Promise<readonly unknown[]>;
  delete(): Promise<void>;
  topics(): Promise<readonly string[]>;
}

/** Runs the commands on stdin, one after the other. */
export async function serveCommands(client: Commands): Promise<void> {
  const commands: Readonly<Record<string, (first: string, second: string) => Promise<unknown>>> = {
    create: (retentionMs) => client.create(retentionMs),
    describe: () => client.describe(),
    alter: (retentionMs) => client.alter(retentionMs),
    produce: (first, count) => client.produce(Number(first), Number(count)),
    consume: (count) => client.consume(Number(count)),
    committed: () => client.committed(),
    search: (timeMs) => client.search(Number(timeMs)),
    delete: () => client.delete(),
    topics: () => client.topics(),
  };
  for await (const line of createInterface(process.stdin)) {
    const [name = '', first = '', second = ''] = line.split(' ');
    try {
      const response = await commands[name]?.(first, second);
      console.log(['=', ...(Array.isArray(response) ? response : [])].join(' '));
    } catch (thrown) {
      console.log(`! ${String(thrown).replaceAll('\n', ' ')}`);
    }
  }
  process.exit(0);
}

/** Records as they arrive, to be taken in pieces. */
export class Arrivals {
  readonly #records: string[] = [];
  #onRecord = (): void => {};

  add(partition: number, offset: string, value: string): void {
    this.#records.push(`${partition}:${offset}:${value}`);
    this.#onRecord();
  }

  /** Resolves with so many records, once they are there. */
  take(count: number): Promise<readonly string[]> {
    return new Promise((resolve) => {
      this.#onRecord = () => {
        if (this.#records.length < count) return;
        this.#onRecord = () => {};
        resolve(this.#records.splice(0, count));
      };
      this.#onRecord();
    });
  }
}
