import {
  type DiskReport,
  describeBackup,
  describeKnownBrokers,
  findTopics,
  manageBrokers,
} from '@streambus/broker-api';
import { apis, type ResponseOf } from '@streambus/kafka';
import { reportIfProgrammingError } from '@streambus/runtime';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { readBrokerProblems } from '../cluster/read-broker-problems.ts';
import { readDiskReports } from '../cluster/read-disks.ts';
import { requireSuccess } from '../http/console-error.ts';
import type { BrokerDescription, ClusterDescription } from '../schemas/cluster.ts';

type Quorum = ResponseOf<typeof apis.describeQuorum>['topics'][number]['partitions'][number];

const allTopics = { search: '', limit: 1, includeInternal: true, onlyProblems: false };
const roles = ['leader', 'voter', 'learner', 'none'] as const;
/** An unresponsive broker must not delay the results of the others. */
const timeoutMs = 2000;

/** Describes the brokers and counts the partitions of a cluster. @throws ConsoleError */
export async function describeCluster(cluster: ClusterClient, clusterId: string): Promise<ClusterDescription> {
  const known = await cluster.call('any', describeKnownBrokers, {});
  requireSuccess(known.errorCode, 'the cluster', 'Describe');
  const [described, disks, problems] = await Promise.all([
    known.controllerId < 0
      ? describeWithoutController(cluster, clusterId, known)
      : describeWithController(cluster, clusterId),
    readDiskReports(cluster),
    readBrokerProblems(cluster, known.brokers),
  ]);
  const brokers = described.brokers.map((broker) => withDiskReport(broker, disks));
  return { ...described, brokers, ...(problems.length > 0 && { brokerProblems: [...problems] }) };
}

/** Brokers pass these reports on, so there is one also for a broker that is fenced. */
function withDiskReport(broker: BrokerDescription, disks: readonly DiskReport[]): BrokerDescription {
  const report = disks.find(({ brokerId }) => brokerId === broker.id);
  if (report === undefined) return broker;
  const { path, totalBytes, freeBytes, floorBytes, isFull, fullInMs, topics } = report;
  const diskForecast = { floorBytes, isFull, fullInMs: fullInMs < 0 ? null : fullInMs, largestTopics: [...topics] };
  return { ...broker, disk: { path, totalBytes, freeBytes }, diskForecast };
}

/** Describes what this broker knows: the other brokers report nothing about the cluster until it has a controller. */
async function describeWithoutController(
  cluster: ClusterClient,
  clusterId: string,
  { brokers, waitsFor }: ResponseOf<typeof describeKnownBrokers>,
): Promise<ClusterDescription> {
  const sums = await cluster.call('any', findTopics, allTopics);
  // Unreachable brokers stay the leaders of their partitions until a controller elects new ones.
  const lost = brokers.filter(({ status }) => status === 'unreachable');
  const described = brokers.map(async ({ brokerId: id, status, host, port, rack, metadata, ...counts }) => ({
    id,
    status,
    host,
    port: Math.max(port, 0),
    rack,
    leaders: counts.leaderCount,
    replicas: counts.replicaCount,
    ...(id === cluster.brokerId ? await findOwn(cluster, id) : unknownOwn),
    metadata: roles.find((role) => role === metadata) ?? ('none' as const),
    metadataLag: null,
  }));
  return {
    clusterId,
    controller: null,
    waitsFor,
    brokers: await Promise.all(described),
    topics: sums.total,
    partitions: sums.partitions,
    underReplicated: sums.underReplicated,
    offline: sums.offline + lost.reduce((sum, { leaderCount }) => sum + leaderCount, 0),
  };
}

async function describeWithController(cluster: ClusterClient, clusterId: string): Promise<ClusterDescription> {
  const metadataLog = { topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] };
  const [described, quorum, sums] = await Promise.all([
    // An older controller does not know later versions of this request.
    cluster.call('any', manageBrokers, { action: 'describe' }, { maxVersion: 0 }),
    cluster.call('any', apis.describeQuorum, { topics: [metadataLog] }),
    cluster.call('any', findTopics, allTopics),
  ]);
  requireSuccess(described.errorCode, 'the cluster', 'Describe', described.errorMessage);
  requireSuccess(quorum.errorCode, 'the metadata quorum', 'Describe on the cluster', quorum.errorMessage);
  const group = quorum.topics[0]?.partitions[0];
  const own = await Promise.all(
    described.brokers.map(({ brokerId, status }) => (status === 'fenced' ? unknownOwn : findOwn(cluster, brokerId))),
  );
  const brokers = described.brokers.map((broker, index) => ({
    id: broker.brokerId,
    status: broker.status,
    host: broker.host,
    port: broker.port,
    rack: broker.rack,
    leaders: broker.leaderCount,
    replicas: broker.replicaCount,
    ...(own[index] ?? unknownOwn),
    ...metadataPart(group, broker.brokerId),
  }));
  // Initial voters that have never started.
  const missing = (group?.currentVoters ?? []).filter(({ replicaId }) => brokers.every(({ id }) => id !== replicaId));
  const unknown = missing.map(({ replicaId: id }) => ({
    id,
    status: 'unknown',
    host: '',
    port: 0,
    rack: null,
    leaders: 0,
    replicas: 0,
    ...unknownOwn,
    ...metadataPart(group, id),
  }));
  const { total: topics, partitions, offline, underReplicated } = sums;
  return {
    clusterId,
    controller: group === undefined || group.leaderId < 0 ? null : group.leaderId,
    waitsFor: '',
    brokers: [...brokers, ...unknown].sort((one, other) => one.id - other.id),
    topics,
    partitions,
    offline,
    underReplicated,
  };
}

function metadataPart(group: Quorum | undefined, id: number): Pick<BrokerDescription, 'metadata' | 'metadataLag'> {
  const voter = group?.currentVoters.find(({ replicaId }) => replicaId === id);
  const learner = group?.observers.find(({ replicaId }) => replicaId === id);
  const end = (voter ?? learner)?.logEndOffset ?? -1;
  const role = voter !== undefined ? 'voter' : learner !== undefined ? 'learner' : 'none';
  return {
    metadata: group?.leaderId === id ? 'leader' : role,
    metadataLag: end < 0 || group === undefined ? null : Math.max(0, group.highWatermark - end),
  };
}

/** Facts that only the broker itself knows. */
type OwnFacts = Pick<BrokerDescription, 'backupProblem' | 'disk'>;

const unknownOwn: OwnFacts = { disk: null, backupProblem: null };

async function findOwn(cluster: ClusterClient, brokerId: number): Promise<OwnFacts> {
  const [disk, backupProblem] = await Promise.all([findDisk(cluster, brokerId), findBackupProblem(cluster, brokerId)]);
  return { disk, backupProblem };
}

async function findBackupProblem(cluster: ClusterClient, brokerId: number): Promise<string | null> {
  try {
    const { problem, sinceMs } = await cluster.call({ broker: brokerId }, describeBackup, {}, { timeoutMs });
    // A broker that is starting has not checked its location yet, and names no time.
    return problem === null || sinceMs < 0 ? null : `${problem} (since ${new Date(sinceMs).toISOString()})`;
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    // An earlier version has no backup.
    return null;
  }
}

async function findDisk(cluster: ClusterClient, brokerId: number): Promise<BrokerDescription['disk']> {
  try {
    const { results } = await cluster.call({ broker: brokerId }, apis.describeLogDirs, { topics: [] }, { timeoutMs });
    const [directory] = results;
    if (directory === undefined || directory.totalBytes < 0) return null;
    return { path: directory.logDir, totalBytes: directory.totalBytes, freeBytes: directory.usableBytes };
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    return null;
  }
}
