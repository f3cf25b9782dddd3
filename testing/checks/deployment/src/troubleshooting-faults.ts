import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { apis, errorName } from '@streambus/kafka';
import { type BrokerProcesses, connectKafka, freePort } from '@streambus-testing/harness';
import { vi } from 'vitest';
import { runCommand } from './build-under-test.ts';

/** Three healthy brokers. The topic `orders` has a record on all of them. */
export interface FaultyCluster {
  readonly brokers: BrokerProcesses;
  /** Further settings of broker 3, for its next start. */
  readonly settings: string[];
  /** The data directory of broker 3. */
  readonly dataDir: string;
  /** Runs a command until it succeeds. */
  run(line: string, input?: string): Promise<string>;
}

/** A fault of a running cluster. */
export interface Fault {
  readonly settings?: readonly string[];
  /** Whether the topic `single` exists, with one partition on each broker. */
  readonly hasSingleReplicas?: boolean;
  inject(cluster: FaultyCluster): Promise<unknown>;
  readonly alerts: readonly string[];
  /** The words with which `cluster status --check` fails, or why it does not. */
  readonly status: string | { readonly reason: string };
}

const polling = { timeout: 60_000, interval: 500 };

/** Stops broker 3, changes the directories of its replicas of a topic, and starts it again. */
async function damage(
  { brokers, dataDir }: FaultyCluster,
  topic: string,
  change: (directory: string) => Promise<void>,
): Promise<void> {
  await brokers.of(3).stop();
  const [topicId = ''] = await readdir(join(dataDir, 'topics', topic));
  const parent = join(dataDir, 'topics', topic, topicId);
  for (const partition of await readdir(parent)) await change(join(parent, partition));
  await brokers.start(3);
}

async function segmentsIn(directory: string): Promise<readonly string[]> {
  return (await readdir(directory)).filter((name) => name.endsWith('.log')).map((name) => join(directory, name));
}

const definitions = {
  'a broker crashes': {
    hasSingleReplicas: true,
    inject: ({ brokers }) => brokers.of(3).kill(),
    alerts: [
      'StreamBusBrokerDown',
      'StreamBusOfflinePartitions',
      'StreamBusUnderMinIsrPartitions',
      'StreamBusUnderReplicatedPartitions',
    ],
    status: 'without a leader;',
  },
  'a broker hangs': {
    inject: async ({ brokers }) => process.kill(brokers.of(3).pid, 'SIGSTOP'),
    alerts: ['StreamBusBrokerDown', 'StreamBusUnderReplicatedPartitions', 'StreamBusReplicaLag'],
    status: 'needs attention: broker 3 is',
  },
  'a broker is demoted': {
    inject: ({ run }) => run('cluster demote 3'),
    alerts: ['StreamBusBrokerDemoted'],
    status: 'needs attention: broker 3 is demoted',
  },
  'the majority is down': {
    inject: ({ brokers }) => Promise.all([brokers.of(2).kill(), brokers.of(3).kill()]),
    alerts: ['StreamBusNoController'],
    status: 'no controller is elected',
  },
  'the files of a replica cannot be opened': {
    inject: (cluster) =>
      damage(cluster, 'orders', async (directory) => {
        await rm(directory, { recursive: true });
        await writeFile(directory, '');
      }),
    alerts: ['StreamBusFailedReplicas', 'StreamBusUnderReplicatedPartitions'],
    status: 'with a replica that is not in sync',
  },
  'the only replica loses its records': {
    hasSingleReplicas: true,
    inject: (cluster) =>
      damage(cluster, 'single', async (directory) => {
        for (const segment of await segmentsIn(directory)) await rm(segment);
      }),
    alerts: ['StreamBusErrorLogged', 'StreamBusOfflinePartitions'],
    status: 'replicas have lost records',
  },
  'a broker has another listener': {
    async inject({ brokers, settings }) {
      const { port } = brokers.of(3);
      await brokers.of(3).stop();
      settings.push(
        `listeners=PLAINTEXT://127.0.0.1:${port},OTHER://127.0.0.1:${await freePort()}`,
        'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,OTHER:PLAINTEXT',
      );
      await brokers.start(3);
    },
    alerts: ['StreamBusListenersDiffer'],
    status: 'needs attention: the brokers have different listeners',
  },
  'a topic refuses a delayed record': {
    async inject({ brokers, run }) {
      await run('topics create later --if-not-exists --config streambus.delay.enable=true');
      await using cluster = connect(brokers.bootstrap);
      await cluster.send('later', { value: 'x'.repeat(10_000), delayMs: 3_600_000 });
      await run('topics alter later --config max.message.bytes=1000');
      const [, id] = /\b(\d+-\d+)\b(?!-)/.exec(await run('delayed list later')) ?? [];
      const deliver = () => runCommand(brokers.bootstrap, `delayed deliver later ${id}`);
      const isRefused = () =>
        brokers.ids.some((each) => brokers.of(each).stderr().includes('refuses a delayed record'));
      await vi.waitUntil(() => deliver().then(isRefused), polling);
    },
    alerts: ['StreamBusErrorLogged'],
    status: { reason: 'the cluster is healthy, and "delayed list" shows the record as overdue' },
  },
  'the owner of a schedule loses its permission': {
    settings: ['authorizer.class.name=StandardAuthorizer', 'allow.everyone.if.no.acl.found=true'],
    async inject({ brokers, run }) {
      await using cluster = connect(brokers.bootstrap);
      await cluster.queue('reports').schedule('often', { everyMs: 500 }, 0);
      await run('acls add ANONYMOUS --deny write --topic reports');
    },
    alerts: ['StreamBusSchedulesDenied'],
    status: { reason: 'the cluster is healthy, and "schedules list" shows the schedule as paused' },
  },
  'a transaction stays open': {
    async inject({ brokers }) {
      await vi.waitFor(() => openTransaction(brokers), polling);
    },
    alerts: ['StreamBusOldTransaction'],
    status: { reason: 'the cluster is healthy, and "transactions list" shows the transaction' },
  },
} satisfies Record<string, Fault>;

/** Begins a transaction whose producer never returns. */
async function openTransaction(brokers: BrokerProcesses): Promise<void> {
  const transactionalId = 'forgotten';
  using first = await connectKafka(brokers.of(1).port);
  const found = await first.call(apis.findCoordinator, 2, { key: transactionalId, keyType: 1 });
  using kafka = await connectKafka(found.port);
  const { producerId, producerEpoch } = await kafka.call(apis.initProducerId, 1, {
    transactionalId,
    transactionTimeoutMs: 900_000,
  });
  const { errorCode } = await kafka.call(apis.addOffsetsToTxn, 1, {
    transactionalId,
    producerId,
    producerEpoch,
    groupId: 'kitchen',
  });
  if (errorCode !== 0) throw new Error(`cannot begin a transaction: ${errorName(errorCode)}`);
}

export type FaultName = keyof typeof definitions;

export const faults: Readonly<Record<FaultName, Fault>> = definitions;
