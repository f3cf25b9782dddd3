import { resolve } from 'node:path';
import { CliError, shellWord } from '@streambus/cli';
import { manualPage } from '@streambus/runtime';
import { formatSocketAddress, usualReplicationFactor } from '@streambus/settings';
import type { LocalContext } from '../base/context.ts';
import { brokerFile, CertificateDirectory, type CertificateFile, fileNames } from '../certs/certificate-directory.ts';
import { brokerCertificate } from '../certs/holders.ts';
import { issueFor } from '../certs/issue.ts';
import { type PlannedBroker, type PresentBroker, planBrokers } from '../certs/planned-brokers.ts';
import { type Resolve, resolveName } from '../doctor/check-names.ts';
import { isOnlyIpv6, parseMachines, resolveMachines } from './addresses.ts';
import { describeInstalls } from './cluster-files.ts';
import { readIfPresent } from './installation.ts';
import { refusal } from './layout.ts';
import { formatSettings, resolveSettings } from './settings-file.ts';

export interface GrowOptions {
  readonly dir: string;
  readonly days: number;
  readonly check: boolean;
}

type GrowContext = Pick<LocalContext, 'clock' | 'disk' | 'stdout'>;

/**
 * `streambus cluster grow`: turns the files of one machine into those of three or five. The first broker's settings are
 * written last, so that an interrupted command can be repeated.
 *
 * @throws CliError, ConfigError
 */
export async function growCluster(
  addresses: readonly string[],
  options: GrowOptions,
  context: GrowContext,
  resolveHost: Resolve = resolveName,
): Promise<void> {
  if (addresses.length !== 2 && addresses.length !== 4)
    throw new CliError('CLI_USAGE', `give the addresses of 2 or 4 new machines, not ${addresses.length}`);
  const directory = new CertificateDirectory(options.dir, context.disk);
  const ca = await directory.readCa();
  const first = await readSingleBroker(directory, addresses);
  const machines = parseMachines([first.host, ...addresses]);
  const resolved = options.check ? await resolveMachines(machines, resolveHost) : undefined;
  const added = planBrokers(machines.slice(1), [first]);
  const replicas = usualReplicationFactor(machines.length);
  const settings = { ...first.settings, 'default.replication.factor': replicas, 'min.insync.replicas': replicas - 1 };
  const joining = added.map((broker) => {
    const file = brokerFile(broker, { joins: { ...first, settings }, sharesMachine: false });
    return isOnlyIpv6(resolved?.get(broker.id) ?? [])
      ? { ...file, content: file.content.replaceAll(/(?<=["/])0\.0\.0\.0:/g, '[::]:') }
      : file;
  });
  // With itself as its only peer, it would found a second cluster after the loss of its disk.
  const [join] = added.map(({ host, peerPort: port }) => formatSocketAddress({ host, port }));
  const own = {
    path: `broker-1/${fileNames.settings}`,
    content: formatSettings({ ...settings, peers: undefined, join }),
    isSecret: true,
  };
  for (const { path, content } of [...joining, own]) resolveSettings(path, content);

  await directory.replace([
    ...joining,
    ...issueFor(machines.slice(1).map(brokerCertificate), ca, options.days, context.clock.wallTimeMs()),
    ...(await directory.inheritedSecrets(first, added)),
    ...(await addressLists(directory, added, context)),
  ]);
  await directory.replace([own]);
  context.stdout.write(describeNextSteps(resolve(options.dir), added, replicas));
}

/** Only an interrupted run with the same addresses may have left the directories of other brokers. */
async function readSingleBroker(directory: CertificateDirectory, addresses: readonly string[]): Promise<PresentBroker> {
  const [first, ...others] = await directory.brokers();
  if (first?.id !== 1 || !(await directory.has(fileNames.connection)))
    throw refusal(`${directory.path} is not a directory of "streambus cluster init"`);
  const peers = first.settings['peers'];
  const machines = parseMachines([first.host, ...addresses]);
  const isLeftOver = ({ id, host }: PresentBroker): boolean => machines[id - 1]?.hosts[0] === host;
  if (typeof peers === 'string' && !peers.includes(',') && others.every(isLeftOver)) return first;
  throw refusal(`${directory.path} has the files of several machines; "streambus certs add" adds a further one`);
}

/** The connection file and the configuration of Prometheus, with the new brokers. Their other lines stay. */
async function addressLists(
  { path: directory }: CertificateDirectory,
  added: readonly PlannedBroker[],
  { disk }: GrowContext,
): Promise<readonly CertificateFile[]> {
  const extend = async (path: string, list: RegExp, entries: readonly string[], isSecret: boolean) => {
    const text = (await readIfPresent(disk, `${directory}/${path}`))?.toString();
    const join = (present: string): string =>
      [...new Set([...present.split(/,\s*/), ...entries])].join(isSecret ? ',' : ', ');
    return text === undefined ? [] : [{ path, content: text.replace(list, join), isSecret }];
  };
  const bootstrap = added.map(({ host, kafkaPort: port }) => formatSocketAddress({ host, port }));
  const targets = added.map(({ host, adminPort: port }) => `"${formatSocketAddress({ host, port })}"`);
  return [
    ...(await extend(fileNames.connection, /(?<=^bootstrap\.servers=).+/m, bootstrap, true)),
    ...(await extend(`${fileNames.prometheus}/prometheus.yml`, /(?<=targets: \[).+(?=\])/, targets, false)),
  ];
}

function describeNextSteps(directory: string, added: readonly PlannedBroker[], replicas: number): string {
  const wait = `streambus cluster wait --brokers ${added.length + 1}`;
  return `Wrote the files of ${added.length + 1} machines to ${directory}. The cluster has not changed yet.

${describeInstalls(added)}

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
