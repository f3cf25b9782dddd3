import { escapeCodeUnit } from '@streambus/runtime';
/** The contents of the files that `cluster init` writes besides the certificates. */
import { formatSocketAddress } from '@streambus/settings';
import { fileNames } from '../certs/certificate-directory.ts';
import { administrator, type PlannedBroker, settingsOf } from '../certs/planned-brokers.ts';
import { configDirectory } from './layout.ts';

interface Choices {
  readonly dataDir: string;
  readonly backup?: string | undefined;
  /** Whether the broker's host name has only IPv6 addresses. */
  readonly needsIpv6: boolean;
}

/** The settings of docs/guides/production.md: those of `certs create`, with passwords in place of client certificates. */
export function productionSettings(
  broker: PlannedBroker,
  founders: readonly PlannedBroker[],
  { dataDir, backup, needsIpv6 }: Choices,
): Readonly<Record<string, unknown>> {
  const adapt = (value: string): string =>
    value.replace(/^SSL:/, 'SASL_SSL:').replace(/(?<=^|\/)0\.0\.0\.0/, needsIpv6 ? '[::]' : '$&');
  const inherited = Object.entries(settingsOf(broker, { begins: founders }))
    .filter(([key]) => key !== 'ssl.client.auth' && key !== 'super.users')
    .map(([key, value]) => [key, typeof value === 'string' ? adapt(value) : value] as const);
  return {
    'node.id': broker.id,
    'data.dir': dataDir,
    ...Object.fromEntries(inherited),
    'admin.user': administrator,
    'admin.password.file': `${configDirectory}/${fileNames.adminPassword}`,
    ...(backup !== undefined && { 'backup.location': backup, 'remote.log.storage.system.enable': true }),
    'mirror.secrets.dir': `${configDirectory}/mirrors`,
    'upgrade.auto.finalize': false,
  };
}

/** The administrator's connection file. @param caPath - absolute, because tools resolve it against their working directory */
export function adminProperties(brokers: readonly PlannedBroker[], password: string, caPath: string): string {
  // Java reads properties as Latin-1, and a backslash as an escape.
  const escaped = caPath.replaceAll('\\', '\\\\').replaceAll(/[^ -~]/g, escapeCodeUnit);
  return `bootstrap.servers=${brokers.map(({ host, kafkaPort: port }) => formatSocketAddress({ host, port })).join(',')}
security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${administrator}" password="${password}";
ssl.truststore.type=PEM
ssl.truststore.location=${escaped}
`;
}

/** The shipped `prometheus.yml`, with these brokers as its targets. */
export function prometheusConfig(shipped: string, brokers: readonly PlannedBroker[]): string {
  const targets = brokers.map(({ host, adminPort: port }) => `"${formatSocketAddress({ host, port })}"`);
  return shipped.replace(/^#.*\n/, '').replace(/targets: \[.*\]/, `targets: [${targets.join(', ')}]`);
}

export function describeInstalls(brokers: readonly PlannedBroker[]): string {
  const commands = brokers.map(({ id, host }) => `  sudo streambus cluster install broker-${id}    # on ${host}`);
  return ["Copy each broker's directory to its machine, and install it there:", ...commands].join('\n');
}
