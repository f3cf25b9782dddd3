import type { SeededRandom } from '@streambus/runtime/testing';
import { Workload } from '../clients/workload.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { NodeWatch } from '../cluster/node-watch.ts';
import type { Configuration } from '../setup/configuration.ts';
import type { Trace } from '../setup/trace.ts';
import { KafkaWorkload } from '../workload/kafka-workload.ts';
import type { World } from '../world/world.ts';
import { awaitBrokerConvergence } from './broker-convergence.ts';
import { lookAtBrokers } from './broker-gauges.ts';
import type { Checker } from './checker.ts';
import { awaitConvergence, membersOf } from './convergence.ts';
import { lookAtGauges } from './gauges.ts';
import { Operator } from './operator.ts';

/** What a load is made with. */
export interface LoadParts {
  readonly world: World;
  readonly cluster: Cluster;
  readonly configuration: Configuration;
  readonly random: SeededRandom;
  readonly checker: Checker;
  readonly trace: Trace;
}

/** Those who use a cluster, and what they may demand of it. */
export interface Load {
  /** Where whole brokers run. */
  readonly kafka: KafkaWorkload | undefined;
  start(): void;
  /** No more operations begin. */
  stop(): void;
  /**
   * Waits until all is well.
   *
   * @returns the virtual milliseconds that it took; undefined when it never will, in a way that is known and kept
   * @throws Violation when it takes too long
   */
  converge(): Promise<number>;
  /** The nodes that belong to the cluster in the end. */
  members(): readonly NodeWatch[];
}

/** Makes the load of what a cluster is for. */
export function createLoad(parts: LoadParts): Load {
  return parts.configuration.subject === 'brokers' ? brokerLoad(parts) : nodeLoad(parts);
}

function nodeLoad(parts: LoadParts): Load {
  const { cluster, configuration, checker } = parts;
  const { subject, clients: traits } = configuration;
  const workload = new Workload({ ...parts, subject, traits, observer: checker, figures: checker.figures });
  return {
    kafka: undefined,
    start() {
      lookAtGauges(parts);
      workload.start();
    },
    stop: () => workload.stop(),
    converge: () => awaitConvergence({ ...parts, workload }),
    members: () => membersOf(cluster).map(({ watch }) => watch),
  };
}

function brokerLoad(parts: LoadParts): Load {
  const { cluster, configuration, checker } = parts;
  const workload = new KafkaWorkload({ ...parts, traits: configuration.brokers, observer: checker.brokers });
  const operator = new Operator({
    ...parts,
    kafka: workload,
    replicas: checker.replicas,
    figures: checker.brokers.figures,
  });
  return {
    kafka: workload,
    start() {
      lookAtBrokers(parts);
      operator.start();
      workload.start();
    },
    stop: () => workload.stop(),
    converge: () => awaitBrokerConvergence({ ...parts, workload, operator }),
    members: () => cluster.lives.map(({ watch }) => watch),
  };
}
