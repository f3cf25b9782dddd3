import { dirname, join, resolve } from 'node:path';
import { CliError, shellWord } from '@streambus/cli';
import { readFileOption } from '@streambus/cli/files';
import { clusterIdOf } from '@streambus/cluster';
import { type Credentials, parseLocation, requireConditions } from '@streambus/object-store';
import { type Disk, makeDurableDirectory, manualPage, randomUuid, readWholeFile } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import { assignmentsLayer, type BrokerConfig } from '@streambus/settings';
import type { LocalContext } from '../base/context.ts';
import {
  CertificateDirectory,
  type CertificateFile,
  caFiles,
  fileNames,
  trustFile,
} from '../certs/certificate-directory.ts';
import { brokerCertificate } from '../certs/holders.ts';
import { createClusterCa, issueFor } from '../certs/issue.ts';
import { type PlannedBroker, planBrokers } from '../certs/planned-brokers.ts';
import { type Resolve, resolveName } from '../doctor/check-names.ts';
import { isOnlyIpv6, parseMachines, resolveMachines } from './addresses.ts';
import { checkBucket, formatCredentials, parseCredentials } from './bucket.ts';
import { adminProperties, describeInstalls, productionSettings, prometheusConfig } from './cluster-files.ts';
import { refusal, whyUnusable } from './layout.ts';
import { formatSettings, resolveSettings } from './settings-file.ts';

export interface InitOptions {
  readonly dir: string;
  readonly dataDir: string;
  readonly backup?: string;
  readonly backupCredentials?: string;
  readonly set?: readonly string[];
  readonly days: number;
  readonly check: boolean;
}

type InitContext = Pick<LocalContext, 'clock' | 'deployDirectory' | 'disk' | 'environment' | 'stdin' | 'stdout'>;

/** Settings that differ between machines, or that the other files and the checks depend on. */
const derivedKey =
  /^(?:node\.id|peers|join|(?:advertised\.)?listeners|(?:peer|admin|kafka)\.(?:listen|advertise)|admin\.(?:user|password\.file|tls)|data\.dir|backup\.location)$/;

const secretFile = (path: string, content: string): CertificateFile => ({ path, content, isSecret: true });
const newPassword = (): string => Buffer.from(nodeRandom.bytes(24)).toString('hex');

/** `streambus cluster init`. All checks precede the first file. @throws CliError, ConfigError */
export async function initCluster(
  addresses: readonly string[],
  options: InitOptions,
  context: InitContext,
  resolveHost: Resolve = resolveName,
): Promise<void> {
  const credentials = await readCredentials(options, context);
  const machines = parseMachines(addresses);
  const overrides = readOverrides(options);
  checkLocations(options, credentials, context);
  const directory = resolve(options.dir);
  if ((await context.disk.stat(directory)) !== undefined)
    throw refusal(
      `${options.dir} exists; "streambus certs add" adds a machine to its cluster, and --dir names a new directory`,
    );
  const resolved = options.check ? await resolveMachines(machines, resolveHost) : undefined;
  const brokers = planBrokers(machines);
  const settings = brokers.map((broker) => {
    const choices = { ...options, needsIpv6: isOnlyIpv6(resolved?.get(broker.id) ?? []) };
    const text = formatSettings({ ...productionSettings(broker, brokers, choices), ...overrides });
    return secretFile(`broker-${broker.id}/${fileNames.settings}`, text);
  });
  const [config] = settings.map(({ path, content }) => resolveSettings(path, content).config);
  const isChecked = options.check && config !== undefined && (await checkBackup(config, credentials, context));

  const nowMs = context.clock.wallTimeMs();
  const ca = createClusterCa(nowMs);
  const password = newPassword();
  await writeAtomically(context.disk, directory, [
    { path: '.gitignore', content: '*\n', isSecret: false },
    ...caFiles(ca),
    ...issueFor(machines.map(brokerCertificate), ca, options.days, nowMs),
    ...settings,
    ...brokers.flatMap(({ id }) => [
      secretFile(`broker-${id}/${fileNames.adminPassword}`, password),
      ...(credentials
        ? [secretFile(`broker-${id}/${fileNames.bucketCredentials}`, formatCredentials(credentials))]
        : []),
    ]),
    secretFile(fileNames.connection, adminProperties(brokers, password, join(directory, fileNames.ca))),
    trustFile(fileNames.prometheus, ca),
    ...(await prometheusFiles(brokers, context)),
  ]);
  context.stdout.write(describeNextSteps(directory, brokers, describeBackup(options.backup, isChecked)));
}

async function readCredentials(
  { backupCredentials: path }: InitOptions,
  context: InitContext,
): Promise<Credentials | undefined> {
  const flag = '--backup-credentials';
  return path === undefined
    ? undefined
    : parseCredentials(await readFileOption(context, flag, path), `${flag} ${path}`);
}

function readOverrides({ set = [] }: InitOptions): Readonly<Record<string, unknown>> {
  const { values } = assignmentsLayer(set);
  const derived = Object.keys(values).find((key) => derivedKey.test(key));
  if (derived === undefined) return values;
  throw new CliError(
    'CLI_USAGE',
    `--set cannot change ${derived}; use --data-dir or --backup, or edit each broker.json afterwards`,
  );
}

function checkLocations(
  { dataDir, backup, check }: InitOptions,
  credentials: Credentials | undefined,
  { environment }: InitContext,
): void {
  const usage = (message: string): CliError => new CliError('CLI_USAGE', message);
  const place = backup === undefined ? undefined : parseLocation(backup);
  for (const [flag, path] of Object.entries({ '--data-dir': dataDir, '--backup': place })) {
    const problem = typeof path === 'string' && whyUnusable(path);
    if (problem) throw usage(`${flag}: ${JSON.stringify(path)} ${problem}`);
  }
  if (typeof place === 'string' && join(place, '/').startsWith(join(dataDir, '/')))
    throw usage('--backup is inside --data-dir, and would be lost with it');
  if (typeof place !== 'object' || place.instanceEndpoint !== undefined) {
    if (credentials !== undefined)
      throw usage('--backup-credentials needs --backup s3://BUCKET/PREFIX, without instance=');
    return;
  }
  if (place.endpoint === undefined && (environment['AWS_ENDPOINT_URL_S3'] || environment['AWS_ENDPOINT_URL']))
    throw usage('the brokers will not have the AWS_ENDPOINT_URL of this shell; add ?endpoint=URL to --backup');
  if (credentials === undefined && check) {
    const others = `or --no-check if they have another source: ${manualPage('reference/object-stores')}`;
    throw usage(`the brokers need credentials for the bucket: add --backup-credentials FILE, ${others}`);
  }
}

/** @returns false for a directory or an instance role, which only the machines can check */
async function checkBackup(
  config: BrokerConfig,
  credentials: Credentials | undefined,
  context: InitContext,
): Promise<boolean> {
  const bucket = config.backupLocation === undefined ? undefined : parseLocation(config.backupLocation);
  if (typeof bucket !== 'object' || credentials === undefined) return false;
  const environment = {
    ...Object.fromEntries(Object.entries(context.environment).filter(([name]) => /_proxy$/i.test(name))),
    AWS_ACCESS_KEY_ID: credentials.accessKeyId,
    AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
  };
  const clusterId = config.clusterId ?? clusterIdOf(config.peers ?? []);
  await checkBucket(bucket, { ...context, environment }, '--no-check', async (store) => {
    for await (const { objects } of store.list({ prefix: `${clusterId}/`, pageSize: 1 })) {
      if (objects.length === 0) continue;
      const remedy = 'choose another prefix, or add --no-check if you will restore that backup';
      throw refusal(`${store.location} has the backup of an earlier cluster with these addresses; ${remedy}`);
    }
    const key = `streambus-check-${randomUuid(nodeRandom)}`;
    await requireConditions(store, key).finally(() => store.remove([key]));
  });
  return true;
}

async function prometheusFiles(
  brokers: readonly PlannedBroker[],
  { disk, deployDirectory }: InitContext,
): Promise<readonly CertificateFile[]> {
  const shipped = async (name: string): Promise<CertificateFile> => ({
    path: `${fileNames.prometheus}/${name}`,
    content: Buffer.from(await readWholeFile(disk, join(deployDirectory, name))).toString(),
    isSecret: false,
  });
  const config = await shipped('prometheus.yml');
  return [
    { ...config, content: prometheusConfig(config.content, brokers) },
    await shipped('streambus.rules.yml'),
    secretFile(`${fileNames.prometheus}/prometheus.password`, newPassword()),
  ];
}

/** The directory gets its name when it is complete, so that an interrupted command can be repeated. */
async function writeAtomically(disk: Disk, directory: string, files: readonly CertificateFile[]): Promise<void> {
  const temporary = `${directory}.incomplete-${randomUuid(nodeRandom).slice(0, 8)}`;
  await makeDurableDirectory(disk, temporary, 'secret');
  try {
    await new CertificateDirectory(temporary, disk).create(files);
    await disk.rename(temporary, directory);
  } finally {
    await disk.remove(temporary);
  }
  await disk.syncDirectory(dirname(directory));
}

function describeBackup(location: string | undefined, isChecked: boolean): string {
  if (location === undefined) return 'The cluster will have no backup, because --backup was not given.';
  return `The backup location ${location} ${isChecked ? 'works from here' : 'is not checked yet'}.`;
}

function describeNextSteps(directory: string, brokers: readonly PlannedBroker[], backup: string): string {
  const pathOf = (...names: readonly string[]): string => shellWord(join(directory, ...names));
  const install =
    brokers.length === 1
      ? `Install the broker, on its machine:\n  sudo streambus cluster install ${pathOf('broker-1')}\nOne machine keeps one copy of each record. "streambus cluster grow" adds two more later.`
      : describeInstalls(brokers);
  return `Created ${directory}. Keep it private, and off the brokers: it has the key of the CA.
${backup}

${install}

Then, on this computer:
  export STREAMBUS_COMMAND_CONFIG=${pathOf(fileNames.connection)}
  export STREAMBUS_STRICT=0.5
  streambus cluster wait

To monitor the cluster, give Prometheus the directory ${fileNames.prometheus}, and create its user:
  streambus users add prometheus --new-password-file ${pathOf(fileNames.prometheus, 'prometheus.password')}
  streambus acls add prometheus --allow describe --cluster
`;
}
