import { resolve } from 'node:path';
import { type CertificateAuthority, certificatesIn } from '@streambus/certificates';
import { type CliContext, CliError, shellWord } from '@streambus/cli';
import { manualPage } from '@streambus/runtime';
import { formatSocketAddress, usualReplicationFactor } from '@streambus/settings';
import {
  brokerFile,
  CertificateDirectory,
  type CertificateFile,
  fileNames,
  trustFile,
} from '../certs/certificate-directory.ts';
import { brokerCertificate } from '../certs/holders.ts';
import { issueFor } from '../certs/issue.ts';
import { type PlannedBroker, type PresentBroker, planBrokers } from '../certs/planned-brokers.ts';
import { type Resolve, resolveName } from '../doctor/check-names.ts';
import { isOnlyIpv6, parseMachines, resolveMachines } from './addresses.ts';
import { describeInstalls } from './cluster-files.ts';
import { readIfPresent } from './installation.ts';
import { refusal } from './layout.ts';
import { askRunningBroker, type BrokerFacts, requireSameSettings } from './running-broker.ts';
import { formatSettings, resolveSettings } from './settings-file.ts';

export interface GrowOptions {
  readonly dir: string;
  readonly days: number;
  readonly check: boolean;
  readonly certificates: boolean;
}

interface GrowDependencies {
  readonly resolveHost: Resolve;
  readonly askBroker: typeof askRunningBroker;
}

/**
 * `streambus cluster grow`: turns the files of one machine into those of three or five. It can be repeated, also with
 * other addresses, for the brokers that have not joined.
 *
 * @throws CliError, ConfigError
 */
export async function growCluster(
  addresses: readonly string[],
  options: GrowOptions,
  context: CliContext,
  { resolveHost, askBroker }: GrowDependencies = { resolveHost: resolveName, askBroker: askRunningBroker },
): Promise<void> {
  if (addresses.length !== 2 && addresses.length !== 4)
    throw new CliError('CLI_USAGE', `give the addresses of 2 or 4 new machines, not ${addresses.length}`);
  const directory = new CertificateDirectory(options.dir, context.disk);
  const [first, ...earlier] = await readBrokers(directory);
  const ca = options.certificates ? await readOwnCa(directory) : undefined;
  const machines = parseMachines([first.host, ...addresses]);
  const resolved = options.check ? await resolveMachines(machines, resolveHost) : undefined;
  const running = options.check ? await askBroker(options.dir, first, context) : undefined;
  if (running === undefined && first.settings['peers'] === undefined)
    throw refusal(`${describeGrown(directory)}; to correct an address, omit --no-check`);
  const planned = planBrokers(machines.slice(1), [first]);
  const added = selectUnjoined(directory, planned, earlier, running);
  if (running !== undefined) requireSameSettings(options.dir, first, running);
  const replicas = usualReplicationFactor(machines.length);
  const settings = { ...first.settings, 'default.replication.factor': replicas, 'min.insync.replicas': replicas - 1 };
  const joining = added.map((broker) => {
    const file = brokerFile(broker, { joins: { ...first, settings }, sharesMachine: false });
    return isOnlyIpv6(resolved?.get(broker.id) ?? [])
      ? { ...file, content: file.content.replaceAll(/(?<=["/])0\.0\.0\.0:/g, '[::]:') }
      : file;
  });
  // With itself as its only peer, it would found a second cluster after the loss of its disk.
  const [join] = planned.map(({ host, peerPort: port }) => formatSocketAddress({ host, port }));
  const own = {
    path: `broker-1/${fileNames.settings}`,
    content: formatSettings({ ...settings, peers: undefined, join }),
    isSecret: true,
  };
  for (const { path, content } of [...joining, own]) resolveSettings(path, content);

  const holders = machines.filter(({ id }) => added.some((broker) => broker.id === id)).map(brokerCertificate);
  const trusted = await directory.truststoreOf('broker-1');
  // In this order, the next run completes an interrupted one.
  await directory.replace([
    ...(await addressLists(directory, earlier, planned, context)),
    ...joining,
    ...(ca === undefined ? [] : issueFor(holders, ca, options.days, context.clock.wallTimeMs())),
    // The first broker may trust further CAs, such as that of the clients.
    ...(trusted === undefined ? [] : holders.map(({ name }) => trustFile(name, { certificate: trusted }))),
    ...(await directory.inheritedSecrets(first, added)),
  ]);
  await directory.replace([own]);
  context.stdout.write(describeNextSteps(options, added, machines.length));
}

/** The first broker, and those of an earlier run. */
async function readBrokers(directory: CertificateDirectory): Promise<readonly [PresentBroker, ...PresentBroker[]]> {
  const [first, ...others] = await directory.brokers();
  if (first?.id !== 1 || !(await directory.has(fileNames.connection)))
    throw refusal(`${directory.path} is not a directory of "streambus cluster init"`);
  if (String(first.settings['peers']).includes(',')) throw refusal(describeGrown(directory));
  return [first, ...others];
}

function describeGrown({ path }: CertificateDirectory): string {
  return `${path} has the files of several machines; "streambus certs add" adds a further one`;
}

/** @throws CliError unless the directory's CA has issued the first broker's certificate */
async function readOwnCa(directory: CertificateDirectory): Promise<CertificateAuthority> {
  const remedy = 'if you use your own CA, add --no-certificates, and issue the new certificates with that';
  const ca = await directory.readCa().catch((thrown: unknown) => {
    throw thrown instanceof CliError ? refusal(`${thrown.message}\n${remedy}`) : thrown;
  });
  const path = `${directory.path}/broker-1/${fileNames.certificate}`;
  const certificate = await directory.certificateOf('broker-1');
  if (certificatesIn(ca.certificate).some(({ publicKey }) => certificate?.verify(publicKey))) return ca;
  throw refusal(`the CA in ${directory.path} has not issued ${path}; ${remedy}`);
}

/** The brokers whose files are written. A member of the cluster keeps its files, and so its address. @throws CliError */
function selectUnjoined(
  directory: CertificateDirectory,
  planned: readonly PlannedBroker[],
  earlier: readonly PresentBroker[],
  running: BrokerFacts | undefined,
): readonly PlannedBroker[] {
  const hasJoined = (id: number): boolean => running?.members.includes(id) === true;
  const unjoined = planned.filter(({ id }) => !hasJoined(id));
  if (unjoined.length === 0) throw refusal(describeGrown(directory));
  for (const { id, host } of earlier) {
    const wanted = planned.find((broker) => broker.id === id);
    if (wanted?.host === host) continue;
    const path = `${directory.path}/broker-${id}`;
    if (hasJoined(id)) throw refusal(`broker ${id} has joined at ${host}, so give that address for it`);
    if (wanted === undefined || running === undefined)
      throw refusal(`${path} is for ${host}; if that broker was never installed, delete the directory`);
  }
  return unjoined;
}

/** The connection file and the configuration of Prometheus, with the planned brokers in place of the earlier ones. Their other lines stay. */
async function addressLists(
  { path: directory }: CertificateDirectory,
  earlier: readonly PlannedBroker[],
  planned: readonly PlannedBroker[],
  { disk }: CliContext,
): Promise<readonly CertificateFile[]> {
  const extend = async (path: string, list: RegExp, format: (broker: PlannedBroker) => string, isSecret: boolean) => {
    const text = (await readIfPresent(disk, `${directory}/${path}`))?.toString();
    const join = (present: string): string => {
      const kept = new Set(present.split(/,\s*/)).difference(new Set(earlier.map(format)));
      return [...kept.union(new Set(planned.map(format)))].join(isSecret ? ',' : ', ');
    };
    return text === undefined ? [] : [{ path, content: text.replace(list, join), isSecret }];
  };
  const bootstrap = ({ host, kafkaPort: port }: PlannedBroker): string => formatSocketAddress({ host, port });
  const targets = ({ host, adminPort: port }: PlannedBroker): string => `"${formatSocketAddress({ host, port })}"`;
  return [
    ...(await extend(fileNames.connection, /(?<=^bootstrap\.servers=).+/m, bootstrap, true)),
    ...(await extend(`${fileNames.prometheus}/prometheus.yml`, /(?<=targets: \[).+(?=\])/, targets, false)),
  ];
}

function describeNextSteps(
  { dir, certificates }: GrowOptions,
  added: readonly PlannedBroker[],
  machines: number,
): string {
  const directory = resolve(dir);
  const replicas = usualReplicationFactor(machines);
  const wait = `streambus cluster wait --brokers ${machines}`;
  const missing = added.map(
    ({ id, host }) => `  broker-${id}/${fileNames.certificate}    # for ${host} and node-${id}\n`,
  );
  const issue = `Put a private key and a certificate of your CA, for server and client use, into:\n${missing.join('')}\n`;
  return `Wrote the files of ${machines} machines to ${directory}. The cluster has not changed yet.

${certificates ? '' : issue}${describeInstalls(added)}

Copy the existing partitions to them:
  ${wait}
  streambus cluster reassign --replicas ${replicas} --spread --wait

Give the first machine its new settings:
  sudo streambus cluster install ${shellWord(`${directory}/broker-1`)} --replace ${fileNames.settings}
  streambus cluster can-stop 1 && sudo systemctl restart streambus

Then copy the topics that were created meanwhile:
  ${wait}
  streambus cluster reassign --replicas ${replicas} --wait

See ${manualPage('guides/one-machine')}
`;
}
