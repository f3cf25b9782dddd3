import { join } from 'node:path';
import { machineMs, type Remote, startRemote, within } from '@streambus-testing/harness';
import type { Subject, Verdict } from '../run/subject.ts';
import { BrokerCluster, type BrokerClusterOptions } from './broker-cluster.ts';
import { checkHistories } from './check-histories.ts';
import { Load } from './load.ts';
import type { ObserverFunctions } from './observer-program.ts';
import { loadTopics } from './topics.ts';

/** How brokers are used. */
export interface KafkaSubjectOptions extends BrokerClusterOptions {
  readonly seed: number;
}

/** Far beyond what it may take on a busy machine: timeouts of clients, sessions of groups, backoff, elections. */
const limitMs = 90_000;
const promise =
  'nothing acknowledged lost, doubled or out of order; nothing read that vanished, nothing skipped, nothing unseen; every broker serving';

/** Three brokers as `streambus start` makes them, used by clients of kafkajs and librdkafka. */
export class KafkaSubject implements Subject {
  readonly victims: BrokerCluster;
  readonly #options: KafkaSubjectOptions;
  readonly #observer: Remote<ObserverFunctions>;
  readonly #load: Load;

  constructor(options: KafkaSubjectOptions) {
    this.#options = options;
    this.victims = new BrokerCluster(options);
    const { access, bootstrap, racks } = this.victims;
    const namespace = this.victims.clientNamespace;
    const where = { environment: { NODE_NO_WARNINGS: '1', ...access }, namespace };
    this.#observer = startRemote(new URL('./observer-program.ts', import.meta.url), 'observer', where);
    const { directory, seed } = options;
    this.#load = new Load({ directory, seed, namespace, access, bootstrap, racks, topics: loadTopics });
  }

  async begin(): Promise<void> {
    await within(limitMs, 'the cluster has not started', this.victims.start());
    const prepared = this.#observer.call('prepare', {
      bootstrap: this.victims.bootstrap,
      topics: loadTopics,
      brokers: this.victims.nodes.length,
    });
    await within(limitMs, 'topics have not been created', prepared);
    await this.#observe('awaitReplicas', limitMs);
    await this.#load.begin();
  }

  async evaluate(): Promise<Verdict> {
    const findings: string[] = [];
    const attempt = async (what: () => Promise<void>): Promise<boolean> => {
      try {
        await what();
        return true;
      } catch (error) {
        findings.push(error instanceof Error ? error.message : String(error));
        return false;
      }
    };
    const logPath = join(this.#options.directory, 'history-final');
    const { groups } = this.#load;
    const wholeMs = machineMs();
    await attempt(() => within(limitMs, 'a broker has not started again', this.victims.started()));
    await attempt(() => this.#observe('awaitReplicas', limitMs));
    const recoveryMs = machineMs() - wholeMs;
    await attempt(() => this.#load.endProducers(limitMs));
    await attempt(() => this.#observe('awaitGroups', { groups, limitMs }));
    await attempt(() => this.#load.end(limitMs));
    const isRead = await attempt(() => this.#observe('readAll', { path: logPath, limitMs }));
    const checkedMs = machineMs();
    const { findings: found, ...checked } = checkHistories(
      this.#load.historyPaths,
      isRead ? logPath : undefined,
      groups,
    );
    const figures = {
      ...checked.figures,
      processes: this.victims.processes.length,
      clients: this.#load.hasLibrdkafka ? 'kafkajs and librdkafka' : 'kafkajs, without librdkafka',
      ...(!this.#load.hasNewerGroup && { 'newer groups': 'none: the newest librdkafka cannot be had here' }),
    };
    return {
      ...checked,
      figures,
      promise,
      findings: [...found, ...findings, ...this.victims.deaths],
      recoveryMs,
      checkMs: machineMs() - checkedMs,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#observer.kill(), this.#load[Symbol.asyncDispose]()]);
    await this.victims[Symbol.asyncDispose]();
  }

  /** Its own deadline comes first; this one is for an observer that waits for a client that waits forever. */
  #observe<Name extends 'awaitReplicas' | 'awaitGroups' | 'readAll'>(
    what: Name,
    options: Parameters<ObserverFunctions[Name]>[0],
  ): Promise<void> {
    const asked = this.#observer.call(what, ...([options] as Parameters<ObserverFunctions[Name]>));
    return within(2 * limitMs, `the observer has no response to ${what}`, asked as Promise<void>);
  }
}
