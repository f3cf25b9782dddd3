/** Compares the files of `cluster init` with the broker that runs, whose settings may have been edited since. */
import { type CliContext, CliError, createTransport, readConnection, readKnownBrokers } from '@streambus/cli';
import { configSources, describeConfigs } from '@streambus/client/admin';
import { emptyState } from '@streambus/metadata';
import { configKeys, createBrokerConfigs, factsOfKey, formatSocketAddress } from '@streambus/settings';
import { fileNames } from '../certs/certificate-directory.ts';
import type { PresentBroker } from '../certs/planned-brokers.ts';
import { configDirectory, refusal } from './layout.ts';
import { formatSettings, resolveSettings } from './settings-file.ts';

export interface BrokerFacts {
  /** The ids of all brokers of its cluster, including those that are down. */
  readonly members: readonly number[];
  /** The settings of its file, environment and command line. A secret is null. */
  readonly settings: ReadonlyMap<string, string | null>;
}

/** @throws CliError */
export async function askRunningBroker(
  directory: string,
  { id, host, kafkaPort: port }: PresentBroker,
  context: CliContext,
): Promise<BrokerFacts> {
  const options = {
    commandConfig: `${directory}/${fileNames.connection}`,
    bootstrap: formatSocketAddress({ host, port }),
  };
  try {
    const transport = createTransport(
      await readConnection(options, context),
      `cannot read the settings of broker ${id}`,
    );
    const { values, errors } = await describeConfigs(transport, 'broker', [String(id)], { includeSynonyms: true });
    for (const { message } of errors.values()) throw new CliError('CLI_FAILED', message);
    const known = await readKnownBrokers(transport);
    if (known === undefined) throw new CliError('CLI_FAILED', `broker ${id} does not list its cluster's brokers`);
    const settings = [...values.values()]
      .flat()
      .flatMap(({ name, synonyms }) =>
        synonyms
          .filter((synonym) => synonym.name === name && synonym.source === configSources.file)
          .map(({ value }) => [name, value] as const),
      );
    return { members: known.brokers.map(({ brokerId }) => brokerId), settings: new Map(settings) };
  } catch (thrown) {
    if (!(thrown instanceof CliError)) throw thrown;
    throw refusal(`${thrown.message}\nstart the broker, or skip the comparison with its settings with --no-check`);
  }
}

/** Identity, addresses, paths and sizes belong to one machine. */
const machineKey =
  /^(?:node\.id|cluster\.id|peers|join|processes|broker\.(?:rack|machine)|memory\.max\.bytes)$|(?:listeners|\.listen|\.advertise|store\.location|\.file|\.dir)$/;
/** `cluster grow` sets the first two, and the supervisor of `processes` changes the others. */
const derivedKeys = [
  'default.replication.factor',
  'min.insync.replicas',
  'admin.tls',
  'admin.login',
  'shutdown.timeout.ms',
];

/** What a broker with these settings reports, which for a few keys is Kafka's spelling. Defaults are left out. */
export function reportedSettings(settings: PresentBroker['settings']): ReadonlyMap<string, string> {
  const { config } = resolveSettings(`${configDirectory}/${fileNames.settings}`, formatSettings(settings));
  const values = createBrokerConfigs(config)
    .effective(emptyState(), false)
    .flatMap((entry) => entry.values);
  return new Map(values.filter(({ source }) => source === 'staticBroker').map(({ name, value }) => [name, value]));
}

/** @throws CliError if the new brokers would lack a setting of the running one, which would also lose it */
export function requireSameSettings(directory: string, first: PresentBroker, running: BrokerFacts): void {
  const file = reportedSettings(first.settings);
  const differences = configKeys.flatMap((key) => {
    if (machineKey.test(key) || derivedKeys.includes(key)) return [];
    const [inEffect, inFile] = [running.settings.get(key), file.get(key)];
    const { defaultText } = factsOfKey(key);
    const isSame = inEffect === null ? inFile !== undefined : (inEffect ?? defaultText) === (inFile ?? defaultText);
    const shown = inEffect === null ? 'set' : (inEffect ?? 'not set');
    return isSame ? [] : `  ${key} is ${shown} on the broker, and ${inFile ?? 'not set'} in the file`;
  });
  if (differences.length === 0) return;
  throw refusal(
    [
      `broker ${first.id} runs with other settings than ${directory}/broker-${first.id}/${fileNames.settings}, from which all brokers get theirs:`,
      ...differences,
      "write the broker's values into that file, or apply the file to the broker first; --no-check skips this comparison",
    ].join('\n'),
  );
}
