import { type Cluster, listJobs } from '@streambus/client';
import type { Random } from '@streambus/runtime';
import type { Call, Site } from './calls.ts';
import { Ledger, type Value } from './ledger.ts';

export const subjects = ['records', 'compacted', 'jobs', 'results', 'rows'] as const;

export type Subject = (typeof subjects)[number];

/** The connections to a site during one boot. */
export interface Connections {
  readonly client: Cluster;
  readonly call: Call;
}

const dayMs = 86_400_000;
/** Larger than what the journal takes, so that the segment itself is synced. */
const largeBytes = 100_000;

/** The writes to one site over all boots, and the check that they have survived. */
export class Workload {
  readonly site: Site;
  readonly ledgers = Object.fromEntries(subjects.map((name) => [name, new Ledger()])) as Record<Subject, Ledger>;
  /** How many records compaction had removed at the last check. */
  compactedRecords = 0;
  readonly #random: Random;
  /** The acknowledged offset of each key in `records`. */
  readonly #offsets = new Map<string, number>();
  #nextId = 0;

  constructor(site: Site, random: Random) {
    this.site = site;
    this.#random = random;
  }

  async createTopics({ client }: Connections): Promise<void> {
    await client.admin.createTopic('records', { config: { 'segment.bytes': 120_000 } });
    await client.admin.createTopic('compacted', {
      config: { 'cleanup.policy': 'compact', 'segment.bytes': 16_384, 'min.cleanable.dirty.ratio': 0.01 },
    });
  }

  /** Each of the returned promises writes until its connection fails, and then rejects. */
  write({ client, call }: Connections): Promise<unknown>[] {
    const { records, compacted, jobs, results, rows } = this.ledgers;
    const queue = this.#queue(client);
    const sendRecord = async (): Promise<void> => {
      const key = this.#newKey();
      const value = this.#text(this.#random.below(16) === 0 ? largeBytes : 1 + this.#random.below(4000));
      records.attempt(key, value);
      const { offset } = await client.send('records', { key, value });
      records.acknowledge(key, value);
      this.#offsets.set(key, offset);
    };
    const addJob = async (): Promise<void> => {
      const [id, data] = [this.#newKey(), this.#text(200)];
      jobs.attempt(id, data);
      // Delayed jobs stay unfinished through all power losses.
      await queue.add(data, { id, ...(this.#random.below(3) === 0 && { delayMs: dayMs }) });
      jobs.acknowledge(id, data);
    };
    const worker = queue.work(
      { concurrency: 4, onCompleted: ({ id }, result) => results.acknowledge(id, result) },
      ({ id }) => {
        const result = this.#text(50);
        results.attempt(id, result);
        return result;
      },
    );
    const steps = [
      sendRecord,
      sendRecord,
      addJob,
      () => this.#update(compacted, 2000, (key, value) => client.send('compacted', { key, value })),
      () => this.#update(rows, 500, (key, value) => call('write', this.site, key, value)),
    ];
    return [
      Promise.resolve(worker),
      ...steps.map(async (step) => {
        for (;;) await step();
      }),
    ];
  }

  /** Reads everything from the broker, and describes what differs from the acknowledgements. */
  async checkBroker({ client }: Connections): Promise<string[]> {
    const records = new Map<string, Value>();
    const problems: string[] = [];
    for await (const { key, value, offset } of client.read('records', { until: 'end', checkCrcs: true })) {
      if (records.has(`${key}`)) problems.push(`records: ${key} is stored twice`);
      records.set(`${key}`, `${value}`);
      const acknowledged = this.#offsets.get(`${key}`) ?? offset;
      if (offset !== acknowledged) problems.push(`records: ${key} has moved from offset ${acknowledged} to ${offset}`);
    }

    const compacted = new Map<string, Value>();
    let count = 0;
    for await (const { key, value, offset } of client.read('compacted', { until: 'end', checkCrcs: true })) {
      compacted.set(`${key}`, value === null ? null : `${value}`);
      this.compactedRecords = offset - count++;
    }

    const [jobs, results] = [new Map<string, Value>(), new Map<string, Value>()];
    let cursor: string | undefined;
    do {
      const page = await listJobs(this.#queue(client), { limit: 1000, cursor });
      for (const { id, data, result } of page.jobs) {
        jobs.set(id, data);
        results.set(id, result ?? null);
      }
      cursor = page.cursor;
    } while (cursor !== undefined);
    return [...problems, ...this.#check({ records, compacted, jobs, results })];
  }

  async checkStore({ call }: Connections): Promise<string[]> {
    return this.#check({ rows: new Map(await call('rows', this.site)) });
  }

  #check(found: Partial<Record<Subject, ReadonlyMap<string, Value>>>): string[] {
    return subjects.flatMap((subject) => {
      const values = found[subject];
      return values === undefined ? [] : this.ledgers[subject].check(values).map((one) => `${subject}: ${one}`);
    });
  }

  /** Most writes replace or delete one of a few keys. The others add a key that every compaction or snapshot must keep. */
  async #update(ledger: Ledger, bytes: number, write: (key: string, value: Value) => Promise<unknown>): Promise<void> {
    const isNew = this.#random.below(5) === 0;
    const key = isNew ? this.#newKey() : `busy-${this.#random.below(8)}`;
    const value = !isNew && this.#random.below(8) === 0 ? null : this.#text(isNew ? 100 : bytes);
    ledger.attempt(key, value);
    await write(key, value);
    ledger.acknowledge(key, value);
  }

  #queue(client: Cluster) {
    return client.queue<string, string, string>('jobs', { keepMs: dayMs });
  }

  #newKey(): string {
    return `key-${this.#nextId++}`;
  }

  #text(length: number): string {
    return Buffer.from(this.#random.bytes(length)).toString('base64').slice(0, length);
  }
}
