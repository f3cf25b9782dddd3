/** Compares a broker's directory with what is installed, and plans the files of /etc/streambus. */
import type { X509Certificate } from 'node:crypto';
import { posix } from 'node:path';
import { certificatesIn } from '@streambus/certificates';
import { CliError } from '@streambus/cli';
import { certificateNames } from '@streambus/cluster';
import { idForOutside } from '@streambus/metadata';
import { type Disk, makeDurableDirectory } from '@streambus/runtime';
import { type BrokerConfig, formatSocketAddress, peerAdvertiseOf } from '@streambus/settings';
import { fileNames } from '../certs/certificate-directory.ts';
import { intactCertificatesIn } from '../certs/holders.ts';
import { namesInputFile } from '../serve/config-options.ts';
import { parseHost } from './addresses.ts';
import {
  type InstallContext,
  type InstallOptions,
  installFile,
  planCopy,
  readIfPresent,
  type Step,
  setPermissions,
} from './installation.ts';
import { configDirectory, refusal, serviceName } from './layout.ts';
import type { Account } from './machine.ts';
import { formatSettings, resolveSettings } from './settings-file.ts';

interface BrokerFile {
  readonly name: string;
  /** What the file will contain, and the path that this is read from. */
  readonly content: Buffer;
  readonly origin: string;
  readonly installed: Buffer | undefined;
  /** Whether the directory has another version, which is not installed. */
  readonly isKept: boolean;
}

/** A broker as it will be after the installation. */
export interface BrokerFiles {
  readonly id: number;
  /** Its settings name the files where they are now, so that they can be checked. */
  readonly config: BrokerConfig;
  readonly certificate: X509Certificate;
  readonly files: readonly BrokerFile[];
  /** Whether this broker was installed here before. */
  readonly isInstalled: boolean;
  /** The issuer of the certificate, if it replaces one of another issuer. */
  readonly newIssuer: string | undefined;
}

const pathOf = (name: string): string => `${configDirectory}/${name}`;
const certificatesOf = (content: Buffer): readonly X509Certificate[] => certificatesIn(content.toString());
const configOf = (path: string, content: Buffer): BrokerConfig => resolveSettings(path, content.toString()).config;
const parseSettings = (content: Buffer): Readonly<Record<string, unknown>> => JSON.parse(content.toString().trim());

/** @throws CliError for the directory of another broker or cluster, or an incomplete one */
export async function readBrokerFiles(source: string, options: InstallOptions, disk: Disk): Promise<BrokerFiles> {
  if ((await disk.stat(source))?.kind !== 'directory') throw refusal(`${source} is not a directory`);
  if ((await disk.stat(`${source}/${fileNames.caKey}`)) !== undefined)
    throw refusal(`${source} has the key of the CA, which belongs on no broker; copy and install only its broker-N`);
  const missing = (name: string): never => {
    throw refusal(`${source} has no ${name}; copy a whole directory broker-N of "streambus cluster init"`);
  };
  const offered = async (name: string): Promise<Buffer> =>
    (await readIfPresent(disk, `${source}/${name}`)) ?? missing(name);
  const choose = async (name: string, given?: Buffer): Promise<BrokerFile | undefined> => {
    const content = given ?? (await readIfPresent(disk, `${source}/${name}`));
    const installed = await readIfPresent(disk, pathOf(name));
    if (installed !== undefined && !options.replace?.includes(name))
      return {
        name,
        content: installed,
        origin: pathOf(name),
        installed,
        isKept: content?.equals(installed) === false,
      };
    return content && { name, content, origin: `${source}/${name}`, installed, isKept: false };
  };
  const need = async (name: string, given?: Buffer): Promise<BrokerFile> =>
    (await choose(name, given)) ?? missing(name);

  const given = await offered(fileNames.settings);
  const id = idForOutside(configOf(`${source}/${fileNames.settings}`, given).nodeId);
  const present = await readInstalledSettings(source, id, await offered(fileNames.ca), disk);
  // A broker that has joined must never get `peers` back: on an empty disk it could found another cluster.
  const joined = present?.join && formatSocketAddress(present.join);
  const chosen = await need(fileNames.settings, withJoin(given, joined));
  const settings = {
    ...chosen,
    content: withJoin(chosen.content, joinAddress(options, configOf(chosen.origin, chosen.content))),
  };

  const ca = await need(fileNames.ca);
  const own = await need(fileNames.certificate);
  const credentials = await choose(fileNames.bucketCredentials);
  // The CA and the settings come first, because they tell a later run whose files these are.
  const files = [ca, settings, own, ...(credentials ? [credentials] : [])];
  const origins: Record<string, string> = {};
  const text = settings.content.toString();
  for (const { key, value } of resolveSettings(pathOf(settings.name), text).entries) {
    if (!namesInputFile.test(key) || posix.dirname(posix.normalize(value)) !== configDirectory) continue;
    const file = await need(posix.basename(value));
    if (files.every(({ name }) => name !== file.name)) files.push(file);
    origins[key] = file.origin;
  }
  checkFiles(files, options);
  const { config } = resolveSettings(pathOf(settings.name), text, origins);
  const certificate = readCertificate(config.nodeId, own, ca);
  const newIssuer = findNewIssuer(certificate, own);
  return { id, config, certificate, files, isInstalled: present !== undefined, newIssuer };
}

/** @throws CliError if the machine has the files of another broker or cluster */
async function readInstalledSettings(
  source: string,
  id: number,
  ca: Buffer,
  disk: Disk,
): Promise<BrokerConfig | undefined> {
  const settings = await readIfPresent(disk, pathOf(fileNames.settings));
  const installedCa = await readIfPresent(disk, pathOf(fileNames.ca));
  const remedy = `to give up the installed broker, stop it, and move ${configDirectory} and its data directory away`;
  if (installedCa !== undefined && !(await haveCommonCa(source, ca, installedCa, disk))) {
    const change = `to change the CA, first install an ${fileNames.ca} with both`;
    throw refusal(
      `${source} belongs to another cluster than ${configDirectory}: their CAs differ; ${change}; ${remedy}`,
    );
  }
  const isManual =
    settings === undefined ? (await disk.stat(pathOf('server.properties'))) !== undefined : installedCa === undefined;
  if (isManual)
    throw refusal(`${configDirectory} has the settings of a broker that was set up in another way; ${remedy}`);
  const config = settings && configOf(pathOf(fileNames.settings), settings);
  if (config === undefined || idForOutside(config.nodeId) === id) return config;
  throw refusal(
    `${source} is the directory of broker ${id}, but this machine has broker ${idForOutside(config.nodeId)}`,
  );
}

/** Whether two truststores share a CA, or one has the root and the other an intermediate CA of a broker's certificate. */
async function haveCommonCa(source: string, ca: Buffer, installedCa: Buffer, disk: Disk): Promise<boolean> {
  const [offered, installed] = [certificatesOf(ca), certificatesOf(installedCa)];
  // A renewed CA has another certificate and the same key.
  if (offered.some((one) => installed.some(({ publicKey }) => publicKey.equals(one.publicKey)))) return true;
  for (const directory of [configDirectory, source]) {
    const own = intactCertificatesIn((await readIfPresent(disk, `${directory}/${fileNames.certificate}`))?.toString());
    const isAdmitted = (each: X509Certificate): boolean =>
      isIssuedBy(each, [...own, ...installed], offered) && isIssuedBy(each, [...own, ...offered], installed);
    if (own.some((each) => !each.ca && isAdmitted(each))) return true;
  }
  return false;
}

function joinAddress({ join }: InstallOptions, config: BrokerConfig): string | undefined {
  if (join === undefined) return undefined;
  const host = parseHost(join);
  const own = peerAdvertiseOf(config);
  if (own === undefined || own.host === host)
    throw new CliError('CLI_USAGE', `--join must name another broker of the cluster, not ${host}`);
  return formatSocketAddress(
    config.peers?.find(({ address }) => address.host === host)?.address ?? { host, port: own.port },
  );
}

function withJoin(content: Buffer, join: string | undefined): Buffer {
  if (join === undefined || parseSettings(content)['join'] === join) return content;
  return Buffer.from(formatSettings({ ...parseSettings(content), peers: undefined, join }));
}

function checkFiles(files: readonly BrokerFile[], { replace = [] }: InstallOptions): void {
  const empty = files.find(({ content }) => content.length === 0);
  if (empty !== undefined) throw refusal(`${empty.origin} is empty`);
  const names = files.map(({ name }) => name);
  const unknown = replace.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new CliError('CLI_USAGE', `--replace is ${unknown}; it must be one of ${names.join(', ')}`);
}

/** The file may have the certificates of CAs too, in any order. */
function readCertificate(nodeId: number, own: BrokerFile, ca: BrokerFile): X509Certificate {
  const all = certificatesOf(own.content);
  const names = certificateNames(nodeId);
  const certificate = all.find((each) => names.some((name) => each.checkHost(name) !== undefined));
  if (certificate === undefined) {
    const need = `it needs the subject alternative name ${names.join(' or ')}`;
    throw refusal(`${own.origin} is not a certificate of broker ${idForOutside(nodeId)}: ${need}`);
  }
  if (isIssuedBy(certificate, all, certificatesOf(ca.content))) return certificate;
  throw refusal(
    `${own.origin} belongs to another cluster, or lacks an intermediate certificate: the CA in ${ca.origin} has not issued it`,
  );
}

/** Whether signatures lead from a certificate to a trusted CA, which need not be a root. */
function isIssuedBy(
  certificate: X509Certificate,
  intermediates: readonly X509Certificate[],
  trusted: readonly X509Certificate[],
): boolean {
  const hasSigned = ({ publicKey }: X509Certificate): boolean => certificate.verify(publicKey);
  if (trusted.some(hasSigned)) return true;
  const others = intermediates.filter((each) => each !== certificate);
  return others.some((issuer) => hasSigned(issuer) && isIssuedBy(issuer, others, trusted));
}

function findNewIssuer({ issuer }: X509Certificate, { installed }: BrokerFile): string | undefined {
  const isKnown =
    installed === undefined || intactCertificatesIn(installed.toString()).some((each) => each.issuer === issuer);
  return isKnown ? undefined : issuer.replaceAll('\n', ', ');
}

/** The files belong to root, so that the broker can read its configuration but not change it. */
export async function planFiles(
  { files }: BrokerFiles,
  account: Account | undefined,
  context: InstallContext,
): Promise<readonly Step[]> {
  const { disk, machine } = context;
  const owner = `root:${serviceName}`;
  const steps: Step[] = [];
  const found = await machine.inspect(configDirectory);
  if (found?.uid !== 0 || found.gid !== account?.gid || (found.mode & 0o072) !== 0o050) {
    // A directory that was private stays so: it may have other secrets.
    const mode = 0o750 | ((found?.mode ?? 0o755) & 0o005);
    steps.push({
      description: `${found ? 'set the permissions of' : 'create'} ${configDirectory} (${owner}, ${mode.toString(8)})`,
      async apply() {
        await makeDurableDirectory(disk, configDirectory);
        await setPermissions(machine, configDirectory, { owner, mode });
      },
    });
  }
  for (const file of files) steps.push(...(await planFile(file, account, context)));
  return steps;
}

async function planFile(
  { name, content, installed }: BrokerFile,
  account: Account | undefined,
  context: InstallContext,
): Promise<readonly Step[]> {
  const path = pathOf(name);
  const permissions = { owner: `root:${serviceName}`, mode: name === fileNames.ca ? 0o644 : 0o640 };
  const shown = `${path} (${permissions.owner}, ${permissions.mode.toString(8)})`;
  const write = { description: `write ${shown}`, apply: () => installFile(context, path, content, permissions) };
  if (installed === undefined) return [write];
  if (!installed.equals(content)) return [await planCopy(path, installed, context), write];
  const found = await context.machine.inspect(path);
  if (found?.uid === 0 && found.gid === account?.gid && found.mode === permissions.mode)
    return [{ description: `keep ${path}` }];
  return [
    { description: `set the permissions of ${shown}`, apply: () => setPermissions(context.machine, path, permissions) },
  ];
}
