/** Plans the broker's user, and the directories that it writes to. */
import { posix } from 'node:path';
import { idForOutside } from '@streambus/metadata';
import { parseLocation } from '@streambus/object-store';
import { type Disk, nameSome } from '@streambus/runtime';
import { existingDirectory } from '../doctor/check-disk.ts';
import { readIdentity } from '../serve/stored-data.ts';
import { directoryAboveShare, tryShare } from './backup-share.ts';
import type { BrokerFiles } from './broker-files.ts';
import { type InstallContext, type InstallOptions, mustRun, type Step, setPermissions } from './installation.ts';
import { refusal, serviceName, stateDirectory, whyUnusable } from './layout.ts';
import type { Account, Machine } from './machine.ts';

const owner = `${serviceName}:${serviceName}`;

export interface StoragePlan {
  /** Undefined if the user does not exist yet. */
  readonly account: Account | undefined;
  readonly dataDir: string;
  /** The directory that the sandbox opens for a backup directory; undefined without one. */
  readonly aboveBackup: string | undefined;
  readonly steps: readonly Step[];
}

/** The id of a user or group, also of one in LDAP. */
async function findId(machine: Machine, database: 'passwd' | 'group', key: string): Promise<number | undefined> {
  const { isOk, output } = await machine.run(['getent', database, key]);
  return isOk ? Number(output.split(':')[2]) : undefined;
}

/** Runs a program as the broker's user. @throws CliError */
export async function runAsBroker(machine: Machine, command: readonly string[]): Promise<string> {
  const idOf = async (database: string): Promise<number> =>
    Number((await mustRun(machine, ['getent', database, serviceName])).split(':')[2]);
  return mustRun(machine, command, { uid: await idOf('passwd'), gid: await idOf('group'), cwd: stateDirectory });
}

/** @throws CliError for a directory that has other data, or that the service cannot use */
export async function planStorage(
  broker: BrokerFiles,
  options: InstallOptions,
  context: InstallContext,
): Promise<StoragePlan> {
  const { machine } = context;
  const { backupLocation } = broker.config;
  const [uid, gid] = [await findId(machine, 'passwd', serviceName), await findId(machine, 'group', serviceName)];
  const dataDir = posix.resolve(stateDirectory, broker.config.dataDir);
  const place = backupLocation === undefined ? undefined : parseLocation(backupLocation);
  const backupDir = typeof place === 'string' ? place : undefined;
  if (options.service) await requireVisible(dataDir, context);
  await checkData(dataDir, broker, uid, options, context);
  const isShared = backupLocation?.endsWith('?mode=shared') === true;
  const backup = backupDir === undefined ? undefined : await examineBackup(backupDir, isShared, uid, options, context);
  const steps = [
    ...planUser(uid, gid, backup?.uid, machine),
    // The unit's working directory is needed with any data.dir.
    ...(dataDir === stateDirectory ? [] : [await planDirectory(stateDirectory, uid, machine)]),
    await planDirectory(dataDir, uid, machine),
    ...(backup?.steps ?? []),
  ];
  const account = uid === undefined || gid === undefined ? undefined : { uid, gid };
  return { account, dataDir, aboveBackup: backup?.above, steps };
}

interface BackupPlan {
  /** The id that a new user needs. */
  readonly uid?: number;
  readonly steps: readonly Step[];
}

async function examineBackup(
  path: string,
  isShared: boolean,
  uid: number | undefined,
  { service, backupCheck }: InstallOptions,
  context: InstallContext,
): Promise<BackupPlan & { readonly above: string }> {
  const examine = async () => {
    if (service) await requireVisible(path, context);
    const plan = backupCheck ? await planBackup(path, isShared, uid, context) : { steps: [] };
    return { plan, realPath: (await context.machine.inspect(path))?.realPath };
  };
  const found = await tryShare(examine(), context.clock);
  if (!(found instanceof Error))
    return { ...found.plan, above: await directoryAboveShare(path, found.realPath, context) };
  if (backupCheck)
    throw refusal(
      `the backup directory ${path} does not work: ${found.message}; repair its share, or skip this check with --no-backup-check`,
    );
  return { steps: [], above: await directoryAboveShare(path, undefined, context) };
}

async function requireVisible(path: string, { disk, machine }: InstallContext): Promise<void> {
  const problem =
    whyUnusable(path) ?? whyUnusable((await machine.inspect(await existingDirectory(disk, path)))?.realPath ?? path);
  if (problem !== undefined) throw refusal(`${path} ${problem}; choose another directory in broker.json`);
}

async function namesIn(disk: Disk, directory: string): Promise<readonly string[]> {
  return (await disk.list(directory)).map(({ name }) => name).filter((name) => name !== 'lost+found');
}

async function checkData(
  dataDir: string,
  broker: BrokerFiles,
  uid: number | undefined,
  { useData }: InstallOptions,
  { disk, machine }: InstallContext,
): Promise<void> {
  const found = await machine.inspect(dataDir);
  if (found === undefined) return;
  const identity = await readIdentity(disk, dataDir);
  if (identity === undefined) {
    const names = await namesIn(disk, dataDir);
    // A broker that waits to join, and a restore, have files before they have an identity.
    if (names.length === 0 || (broker.isInstalled && found.uid === uid)) return;
    throw refusal(
      `${dataDir} has files that are not a broker's data (${nameSome(names)}); set data.dir to an empty directory`,
    );
  }
  const contents = `${dataDir} has the data of broker ${idForOutside(identity.nodeId)} of the cluster ${identity.clusterId}`;
  if (identity.nodeId !== broker.config.nodeId)
    throw refusal(`${contents}, and this is the directory of broker ${broker.id}`);
  // The cluster id proves nothing: an earlier cluster on the same addresses has the same one, and a restored one another.
  if (!broker.isInstalled && !useData)
    throw refusal(`${contents}; add --use-data if it was restored or moved here for this broker, or else move it away`);
}

function planUser(
  uid: number | undefined,
  gid: number | undefined,
  wantedUid: number | undefined,
  machine: Machine,
): readonly Step[] {
  const running = (description: string, command: readonly string[]): Step => ({
    description,
    apply: async () => void (await mustRun(machine, command)),
  });
  const group =
    gid === undefined ? [running(`create the group ${serviceName}`, ['groupadd', '--system', serviceName])] : [];
  if (uid !== undefined) return [...group, { description: `keep the user ${serviceName}` }];
  const flags = ['--system', '--gid', serviceName, '--home-dir', stateDirectory, '--shell', '/usr/sbin/nologin'];
  if (wantedUid !== undefined) flags.push('--uid', String(wantedUid));
  const reason = wantedUid === undefined ? '' : ` with the id ${wantedUid}, which owns the backup directory`;
  return [...group, running(`create the user ${serviceName}${reason}`, ['useradd', ...flags, serviceName])];
}

async function planDirectory(path: string, uid: number | undefined, machine: Machine): Promise<Step> {
  const found = await machine.inspect(path);
  if (found !== undefined && found.uid === uid && (found.mode & 0o007) === 0) return { description: `keep ${path}` };
  return {
    description: `${found ? 'set the permissions of' : 'create'} ${path} (${owner}, 750)`,
    async apply() {
      // Unlike mkdir, install creates parents that the user can enter, whatever the umask.
      await mustRun(machine, ['install', '-d', '-m', '750', path]);
      await mustRun(machine, ['chown', '-R', owner, found?.realPath ?? path]);
    },
  };
}

/**
 * A backup's files are private, so all brokers need the same user id. The first machine gives the empty directory to its
 * user, and the others create theirs with that id.
 */
async function planBackup(
  path: string,
  isShared: boolean,
  uid: number | undefined,
  { disk, machine }: InstallContext,
): Promise<BackupPlan> {
  const found = await machine.inspect(path);
  if (found === undefined)
    throw refusal(`the backup directory ${path} does not exist; mount the same share there on every machine`);
  const check: Step = {
    description: `check that ${serviceName} can write to ${path}`,
    apply: async () => void (await runAsBroker(machine, ['test', '-w', path])),
  };
  if (isShared || found.uid === uid) return { steps: [check] };
  if (found.uid === 0 && (await namesIn(disk, path)).length === 0) {
    const apply = () => setPermissions(machine, path, { owner, mode: 0o700 });
    return { steps: [{ description: `set the permissions of ${path} (${owner}, 700)`, apply }, check] };
  }
  if (uid === undefined && (await findId(machine, 'passwd', String(found.uid))) === undefined)
    return { uid: found.uid, steps: [check] };
  const remedy = `give ${serviceName} the same id on all machines, and make it the owner, or skip this check with --no-backup-check`;
  throw refusal(
    `the backup directory ${path} belongs to the user id ${found.uid}, which is not ${serviceName} here; ${remedy}`,
  );
}
