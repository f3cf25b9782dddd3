import { join } from 'node:path';
import { machineMs, type Remote, startRemote, within } from '@streambus-testing/harness';
import { BrokerCluster, type BrokerClusterOptions } from '../kafka/broker-cluster.ts';
import { buildWithLibrdkafka, type LibrdkafkaClient, startLibrdkafkaClient } from '../kafka/librdkafka.ts';
import type { ObserverFunctions } from '../kafka/observer-program.ts';
import { type Injected, injectFaults, type Victims } from '../nemesis/nemesis.ts';
import { planFaults } from '../nemesis/schedule.ts';
import type { Subject, Verdict } from '../run/subject.ts';
import { accountsTopic, bankTopics, journalTopic, ordersTopic, tellerGroup } from './bank-records.ts';
import { checkBank } from './check-bank.ts';
import type { OfficeFunctions } from './office-program.ts';
import { Outages } from './outages.ts';
import { Tellers } from './tellers.ts';

/** Options of a run of the bank. */
export interface BankSubjectOptions extends BrokerClusterOptions {
  readonly seed: number;
  /** How long faults are injected. */
  readonly durationMs: number;
  /** Running brokers, `HOST:PORT,…`; faults then strike only tellers. Default: the run starts its own brokers. */
  readonly bootstrap?: string;
  /** Whether the running brokers are Apache Kafka's, or may be. Default false. */
  readonly mayBeApacheKafka?: boolean;
  /** Default 10 s. */
  readonly transactionTimeoutMs?: number;
  /** See `TellersOptions`. Default false. */
  readonly areMembers?: boolean;
  /** See `TellerOptions`. Default false. */
  readonly writesBesideTransaction?: boolean;
}

/** Far beyond what it may take on a busy machine: timeouts of clients and transactions, backoff, elections. */
const limitMs = 90_000;
/** Added to the timeout of transactions for the longest wait of consumers: time for elections and for noticing the timeout. */
const standstillAllowanceMs = 30_000;
const sortedTransactions = new URL('./kafkajs-aborted-transactions.ts', import.meta.url);
const tellerSource = new URL('./librdkafka-teller.c', import.meta.url);
const clientReader = 'librdkafka-reader';
const officeReader = 'kafkajs-reader';
const promise =
  'the balances add up for every consumer at any time; every order counts once; no aborted record was read';

/** A bank in which each transfer is a transaction. Brokers and the processes that write transfers are killed and paused. */
export class BankSubject implements Subject {
  readonly victims: Victims;
  readonly #options: BankSubjectOptions;
  readonly #brokers: BrokerCluster | undefined;
  readonly #outages: Outages | undefined;
  readonly #tellers: Tellers;
  readonly #observer: Remote<ObserverFunctions>;
  readonly #office: Remote<OfficeFunctions>;
  readonly #place: { readonly namespace: string | undefined; readonly access: Readonly<Record<string, string>> };
  readonly #bootstrap: string;
  #readers: readonly LibrdkafkaClient[] = [];
  /** The faults of tellers, if the others strike brokers. */
  #tellerFaults: Promise<Injected> | undefined;

  constructor(options: BankSubjectOptions) {
    this.#options = options;
    const {
      directory,
      seed,
      transactionTimeoutMs = 10_000,
      areMembers = false,
      writesBesideTransaction = false,
    } = options;
    this.#brokers = options.bootstrap === undefined ? new BrokerCluster({ cutsClients: true, ...options }) : undefined;
    this.#outages = this.#brokers && new Outages(this.#brokers);
    this.#bootstrap = options.bootstrap ?? this.#brokers?.bootstrap ?? '';
    const namespace = this.#brokers?.clientNamespace;
    const mended = { NODE_OPTIONS: `--import ${sortedTransactions.href}` };
    const access = { ...this.#brokers?.access, ...(options.mayBeApacheKafka === true && mended) };
    this.#place = { namespace, access };
    const tellers = { directory, seed, transactionTimeoutMs, areMembers, writesBesideTransaction };
    this.#tellers = new Tellers({ ...tellers, bootstrap: this.#bootstrap, ...this.#place });
    this.victims = this.#brokers ?? this.#tellers;
    const where = { environment: { NODE_NO_WARNINGS: '1', ...access }, namespace };
    this.#observer = startRemote(new URL('../kafka/observer-program.ts', import.meta.url), 'observer', where);
    this.#office = startRemote(new URL('./office-program.ts', import.meta.url), 'office', where);
  }

  async begin(): Promise<void> {
    const { directory, seed, durationMs } = this.#options;
    if (this.#brokers !== undefined) await within(limitMs, 'the cluster has not started', this.#brokers.start());
    const bootstrap = this.#bootstrap;
    const brokers = this.#brokers?.nodes.length ?? 1;
    // The number of running brokers is unknown, and one replica is always possible.
    const topics = this.#brokers === undefined ? bankTopics.map((topic) => ({ ...topic, configs: {} })) : bankTopics;
    const prepared = this.#observer.call('prepare', { bootstrap, topics, brokers });
    await within(limitMs, 'topics have not been created', prepared);
    await this.#observer.call('awaitReplicas', limitMs);
    await this.#startReaders();
    await this.#office.call('begin', { bootstrap, seed, historyPath: this.#pathOf(officeReader), group: officeReader });
    this.#tellers.start(await buildWithLibrdkafka(directory, tellerSource));
    if (this.#brokers === undefined) return;
    const { nodes, paceMs } = this.#tellers;
    const schedule = planFaults({ seed: seed + 1, kind: 'processes', durationMs, nodes, paceMs });
    this.#tellerFaults = injectFaults(schedule, this.#tellers);
  }

  async evaluate(): Promise<Verdict> {
    const injected = await this.#tellerFaults;
    const findings: string[] = [];
    const attempt = async (what: string, work: () => Promise<unknown>): Promise<boolean> => {
      try {
        await within(2 * limitMs, what, work());
        return true;
      } catch (error) {
        findings.push(error instanceof Error ? error.message : String(error));
        return false;
      }
    };
    const wholeMs = machineMs();
    await attempt('a broker has not started again', async () => this.#brokers?.started());
    await attempt('replicas are not in sync', () => this.#observer.call('awaitReplicas', limitMs));
    const recoveryMs = machineMs() - wholeMs;
    await attempt('orders are still written', () => this.#office.call('endOrders'));
    await attempt('orders are waiting for their transfers', () => this.#awaitGroups([tellerGroup], [ordersTopic.name]));
    await this.#tellers[Symbol.asyncDispose]();
    await attempt('the books are not closed', () => this.#office.call('closeBooks'));
    const readers = [officeReader, ...this.#readers.map(({ role }) => (role.does === 'produce' ? '' : role.group))];
    await attempt('a reader does not come to the end', () =>
      this.#awaitGroups(readers, [accountsTopic.name, journalTopic.name]),
    );
    await attempt('a reader has not left', () =>
      Promise.all([this.#office.call('end'), ...this.#readers.map((reader) => reader.end())]),
    );
    const final = this.#pathOf('final');
    const isRead = await attempt('the last reader has not ended', () =>
      this.#observer.call('readAll', { path: final, limitMs }),
    );
    const checkedMs = machineMs();
    const { transactionTimeoutMs = 10_000 } = this.#options;
    const checked = checkBank({
      tellers: this.#tellers.historyPaths,
      readers: readers.map((reader) => this.#pathOf(reader)),
      final: isRead ? final : undefined,
      maxStandstillMs: transactionTimeoutMs + standstillAllowanceMs,
      outageMs: (fromMs, toMs) => this.#outages?.between(fromMs, toMs) ?? 0,
    });
    return {
      ...checked,
      figures: {
        ...checked.figures,
        'processes of tellers': this.#tellers.processes.length,
        ...(injected !== undefined && { 'faults of tellers': injected.journal.length >> 1 }),
        clients: this.#readers.length > 0 ? 'kafkajs and librdkafka' : 'kafkajs; librdkafka cannot be built here',
      },
      promise,
      findings: [...findings, ...checked.findings, ...(this.#brokers?.deaths ?? [])],
      recoveryMs,
      checkMs: machineMs() - checkedMs,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#outages?.[Symbol.dispose]();
    await Promise.all([this.#observer, this.#office, ...this.#readers].map((child) => child.kill()));
    await this.#tellers[Symbol.asyncDispose]();
    await this.#brokers?.[Symbol.asyncDispose]();
  }

  /** Starts a consumer that reads from leaders, and one for each broker that prefers its replicas. */
  async #startReaders(): Promise<void> {
    const program = await buildWithLibrdkafka(this.#options.directory);
    if (program === undefined) return;
    const topics = [accountsTopic, journalTopic];
    const start = (group: string, rack?: string): LibrdkafkaClient => {
      const role = { does: 'assign', group, ...(rack !== undefined && { rack }) } as const;
      const place = { program, bootstrap: this.#bootstrap, topics, historyPath: this.#pathOf(group), ...this.#place };
      return startLibrdkafkaClient(group, role, place);
    };
    const racks = this.#brokers?.racks ?? [];
    this.#readers = [start(clientReader), ...racks.map((rack) => start(`${clientReader}-${rack}`, rack))];
  }

  #awaitGroups(groups: readonly string[], read: readonly string[]): Promise<void> {
    return this.#observer.call('awaitGroups', { groups, limitMs, read });
  }

  #pathOf(name: string): string {
    return join(this.#options.directory, `history-${name}`);
  }
}
