import { maxClockSkewMs } from '@streambus/backup';
import { describeBackup } from '@streambus/broker-api';
import {
  type CliContext,
  CliError,
  type ClientConnection,
  type ConnectionOptions,
  createTransport,
  describeHiddenReplicas,
  formatDuration,
  formatTable,
  isUnreachableAndDrained,
  readConnection,
  readKnownBrokers,
  runningBrokers,
} from '@streambus/cli';
import { partitionName, readMetadata } from '@streambus/client/admin';
import { type Clock, nameSome } from '@streambus/runtime';
import { completeness, formatVerdict } from './verdict.ts';

/** The backup status of the partitions that one broker leads. */
export interface BrokerBackupStatus {
  readonly broker: number;
  /** Null: it has no backup, or does not respond. */
  readonly location: string | null;
  /** The age of the oldest record that is not saved; null if unknown. */
  readonly lagMs: number | null;
  readonly problem: string | null;
  readonly since: string | null;
}

/** How a cluster is being saved. */
export interface ClusterBackupStatus {
  /** The wall time before the brokers were asked. */
  readonly askedMs: number;
  readonly brokers: readonly BrokerBackupStatus[];
  /** Partitions without a leader: no broker saves their newest records. */
  readonly leaderless: readonly string[];
  /** Set if a broker that is down has replicas that the user may not describe, so that `leaderless` may be incomplete. */
  readonly hidden?: string | undefined;
}

const maxNamed = 10;

/** Asks each running broker for its backup. @throws CliError */
export async function describeStatus(options: ConnectionOptions, context: CliContext): Promise<ClusterBackupStatus> {
  return readStatus(await readConnection(options, context), context.clock);
}

/** Like {@link describeStatus}, with options that were read before: a password is asked for only once. */
export async function readStatus(connection: ClientConnection, clock: Clock): Promise<ClusterBackupStatus> {
  const transport = createTransport(connection, 'cannot describe the backup');
  const askedMs = clock.wallTimeMs();
  const brokers = await readBrokers(transport);
  const { partitions } = await readMetadata(transport);
  // A leader that has become fenced since the brokers were listed was not asked.
  const requested = new Set(brokers.map(({ broker }) => broker));
  const leaderless = partitions.filter(({ leader }) => !requested.has(leader)).map(partitionName);
  const hidden = await describeHiddenReplicas(transport, ({ brokerId }) => !requested.has(brokerId));
  return { askedMs, brokers, leaderless, hidden };
}

/** Omits an unreachable broker that has nothing to save: it is drained, and is not the controller, which saves the metadata. */
export async function readBrokers(transport: ReturnType<typeof createTransport>): Promise<BrokerBackupStatus[]> {
  const read = async (broker: number): Promise<BrokerBackupStatus[]> => {
    try {
      const { location, lagMs, problem, sinceMs } = await transport.call({ broker }, describeBackup, {});
      return [{ broker, location, lagMs, problem, since: sinceMs < 0 ? null : new Date(sinceMs).toISOString() }];
    } catch (thrown) {
      if (!(thrown instanceof CliError)) throw thrown;
      if (await isUnreachableAndDrained(transport, broker, thrown)) {
        const controller = (await readKnownBrokers(transport))?.controllerId ?? -1;
        if (controller >= 0 && controller !== broker) return [];
      }
      return [{ broker, location: null, lagMs: null, problem: thrown.message, since: null }];
    }
  };
  return (await Promise.all((await runningBrokers(transport)).map(read))).flat();
}

/** Whether a broker is still checking its location or opening logs, and no upload has failed. */
export function isStarting({ location, problem, since }: BrokerBackupStatus): boolean {
  return location !== null && problem !== null && since === null;
}

/** Why `backup status` fails. Undefined only if every partition has a leader whose backup works. */
export function whyNotSaved({ brokers, leaderless, hidden }: Omit<ClusterBackupStatus, 'askedMs'>): string | undefined {
  const idsOf = (isMeant: (broker: BrokerBackupStatus) => boolean): readonly number[] =>
    brokers.filter(isMeant).map(({ broker }) => broker);
  const failing = idsOf(({ problem }) => problem !== null);
  const without = idsOf(({ location, problem }) => location === null && problem === null);
  if (brokers.length === 0) return 'the cluster is not backed up: no broker is active';
  if (without.length === brokers.length) return 'the cluster is not backed up: its brokers have no backup.location';
  const named = (ids: readonly number[]): string => `${ids.length === 1 ? 'broker' : 'brokers'} ${ids.join(', ')}`;
  // A copy of the location has its identity too, so each broker's own check passes.
  const locations = new Set(brokers.flatMap(({ location }) => location ?? []));
  const reasons = [
    failing.length > 0 && `the backup fails on ${named(failing)}`,
    without.length > 0 && `backup.location is not set on ${named(without)}`,
    locations.size > 1 && `brokers upload to different locations: ${[...locations].join(', ')}`,
    leaderless.length > 0 && `there is no leader to back up ${nameSome(leaderless, maxNamed)}`,
  ].filter((reason) => reason !== false);
  if (reasons.length > 0) return `the cluster is not backed up completely: ${reasons.join('; ')}`;
  return hidden && `a broker is down, so some partitions may have no leader to back them up: ${hidden}`;
}

/** The verdict of `backup status`, and what to do. The time is known only while every partition is being saved. */
export function formatStatus(status: ClusterBackupStatus): string {
  const { brokers, leaderless, hidden, askedMs } = status;
  const locations = [...new Set(brokers.flatMap(({ location }) => location ?? []))];
  if (whyNotSaved(status) === undefined) {
    // A restore aborts the transactions that are within the clock skew of the last upload.
    const untilMs = askedMs - maxClockSkewMs - Math.max(...brokers.map(({ lagMs }) => lagMs ?? 0));
    return formatVerdict(`the backup in ${locations.join()} works, and is ${completeness(untilMs)}`, []);
  }
  const ofBrokers = brokers.flatMap(({ broker, location, lagMs, problem, since }) => {
    if (problem === null) return location === null ? `broker ${broker}: set backup.location, and restart it` : [];
    const behind = lagMs ? ` (${formatDuration(lagMs)} behind)` : '';
    return `broker ${broker}${behind}${since === null ? '' : `, since ${since}`}: ${problem}`;
  });
  const others = [
    locations.length > 1 &&
      `give all brokers one backup.location: ${brokers.map(({ broker, location }) => `broker ${broker} has ${location ?? 'none'}`).join(', ')}`,
    leaderless.length > 0 &&
      `no leader: ${nameSome(leaderless, maxNamed)}; "streambus cluster elect-leader --unclean --dry-run" shows which brokers to start, or what an election would lose`,
    hidden !== undefined && `start the broker that is down: ${hidden}`,
  ];
  return formatVerdict('the backup is incomplete', [...ofBrokers, ...others.filter((task) => task !== false)]);
}

/** A table with a row for each broker. */
export function formatBrokers(brokers: readonly BrokerBackupStatus[]): string {
  const rows = brokers.map(({ broker, location, lagMs, problem }) => [
    String(broker),
    problem === null ? (location === null ? 'no backup' : 'works') : 'fails',
    lagMs === null ? '?' : formatDuration(lagMs),
    location ?? '',
  ]);
  return formatTable(['BROKER', 'STATE', 'UNSAVED FOR', 'LOCATION'], rows);
}
