import { join } from 'node:path';
import { newestLibrdkafka } from '@streambus-testing/ecosystem';
import { type Remote, startRemote, within } from '@streambus-testing/harness';
import type { KafkajsFunctions } from './kafkajs-program.ts';
import {
  buildWithLibrdkafka,
  type LibrdkafkaClient,
  type LibrdkafkaRole,
  startLibrdkafkaClient,
} from './librdkafka.ts';
import type { LoadTopic } from './topics.ts';

/** Where the clients of a run are, and what they use. */
export interface LoadOptions {
  /** For histories. */
  readonly directory: string;
  readonly seed: number;
  readonly namespace: string | undefined;
  readonly bootstrap: string;
  /** As `ClientAccess`; empty if the brokers ask for no login. */
  readonly access: Readonly<Record<string, string>>;
  readonly topics: readonly LoadTopic[];
  /** Each with one broker: a reader of each rack reads what that broker has, led by it or not. */
  readonly racks: readonly string[];
}

/** kafkajs sets timers for times that have passed, and Node says so each time. */
const environment = { NODE_NO_WARNINGS: '1' };
const kafkajsGroup = 'kafkajs-group';
const librdkafkaGroup = 'librdkafka-group';
/** Its partitions are assigned by the coordinator. */
const newerGroup = 'newest-librdkafka-group';
const librdkafkaClients: Readonly<Record<string, LibrdkafkaRole>> = {
  'librdkafka-producer-1': { does: 'produce' },
  'librdkafka-producer-2': { does: 'produce' },
  'librdkafka-member-1': { does: 'subscribe', group: librdkafkaGroup },
  'librdkafka-member-2': { does: 'subscribe', group: librdkafkaGroup },
  'librdkafka-reader': { does: 'assign', group: 'librdkafka-reader' },
  'librdkafka-rewinder': { does: 'rewind', group: 'librdkafka-rewinder' },
};

/** Producers and consumers of both libraries, in processes of their own. */
export class Load implements AsyncDisposable {
  readonly historyPaths: string[] = [];
  readonly #options: LoadOptions;
  readonly #kafkajs: Remote<KafkajsFunctions>;
  #librdkafka: readonly LibrdkafkaClient[] = [];
  /** Whether there is a group with the protocol of KIP-848; known when it has begun. */
  hasNewerGroup = false;

  constructor(options: LoadOptions) {
    this.#options = options;
    const { namespace, access } = options;
    const program = new URL('./kafkajs-program.ts', import.meta.url);
    const where = { environment: { ...environment, ...access }, namespace };
    this.#kafkajs = startRemote(program, 'clients of kafkajs', where);
  }

  /** Whether librdkafka is part of it; known when it has begun. */
  get hasLibrdkafka(): boolean {
    return this.#librdkafka.length > 0;
  }

  /** Who reads everything. */
  get groups(): readonly string[] {
    const own = this.#librdkafka.flatMap(({ role }) =>
      role.does === 'produce' || role.does === 'rewind' ? [] : [role.group],
    );
    return [...new Set([kafkajsGroup, ...own])];
  }

  async begin(): Promise<void> {
    const { seed, directory, bootstrap, topics } = this.#options;
    const program = await buildWithLibrdkafka(directory);
    const historyPath = this.#historyPath('kafkajs');
    const counts = { producers: 2, members: 2 } as const;
    await this.#kafkajs.call('begin', { bootstrap, topics, seed, historyPath, group: kafkajsGroup, ...counts });
    if (program === undefined) return;
    const rackReaders = this.#options.racks.map((rack): [string, LibrdkafkaRole] => {
      const name = `librdkafka-reader-${rack}`;
      return [name, { does: 'assign', group: name, rack }];
    });
    const newestLibrary = await newestLibrdkafka().catch(() => undefined);
    this.hasNewerGroup = newestLibrary !== undefined;
    const newerMembers = ['1', '2', '3'].map((number): [string, LibrdkafkaRole] => [
      `newest-librdkafka-member-${number}`,
      { does: 'subscribe', group: newerGroup, ...(newestLibrary !== undefined && { newestLibrary }) },
    ]);
    const all = [...Object.entries(librdkafkaClients), ...rackReaders, ...(this.hasNewerGroup ? newerMembers : [])];
    this.#librdkafka = all.map(([name, role]) => {
      return startLibrdkafkaClient(name, role, { ...this.#options, program, historyPath: this.#historyPath(name) });
    });
  }

  /** Resolves when everything that was sent has a response. @throws Error when something has none by then, or a producer has failed */
  async endProducers(limitMs: number): Promise<void> {
    const own = this.#librdkafka.filter(({ role }) => role.does === 'produce');
    await within(
      limitMs,
      'a producer waits for an acknowledgement',
      Promise.all([this.#kafkajs.call('endProducers'), ...own.map((client) => client.end())]),
    );
  }

  /** Ends the consumers. @throws Error when one does not leave by then, or has failed */
  async end(limitMs: number): Promise<void> {
    const own = this.#librdkafka.filter(({ role }) => role.does !== 'produce');
    const ends = [this.#kafkajs.call('end'), ...own.map((client) => client.end())];
    await within(limitMs, 'a consumer has not left', Promise.all(ends));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#kafkajs, ...this.#librdkafka].map((child) => child.kill()));
  }

  #historyPath(name: string): string {
    const path = join(this.#options.directory, `history-${name}`);
    this.historyPaths.push(path);
    return path;
  }
}
