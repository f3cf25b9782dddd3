import type { CliContext } from '@streambus/cli';
import { nameSome } from '@streambus/runtime';
import { type BrokerConfig, parseSocketAddress, registryUrlOf } from '@streambus/settings';
import type { StoredData } from './stored-data.ts';

/** The messages that `streambus dev` prints in addition to the ready line. */
export interface DevMessages {
  /** Data in the same directory that this start does not use, and how to use it. */
  readonly unused: string | undefined;
  /** Suggests next steps, and says how to stop. */
  nextSteps(bootstrap: string, consoleUrl?: string): string;
  readonly stopped: string;
}

const defaultPort = 9092;

/** @param brokers - how many this start has */
export function createDevMessages(
  config: BrokerConfig,
  brokers: number,
  stored: StoredData,
  { environment }: Pick<CliContext, 'environment'>,
): DevMessages {
  const { storage, dataDir, kafkaListen } = config;
  const isScript = environment['npm_lifecycle_event'] === 'start';
  const installed = environment['npm_config_user_agent'] === undefined ? 'streambus' : 'npx streambus';
  // In a clone, npx would first install the whole repository into its cache, which takes many seconds.
  const command = isScript ? 'node_modules/.bin/streambus' : installed;
  const subject = brokers === 1 ? 'the broker' : 'the brokers';
  const kept = storage === 'memory' ? 'its data is gone then' : `the data stays in ${dataDir}`;
  return {
    unused: storage === 'memory' ? undefined : describeUnused(dataDir, brokers, stored, isScript),
    nextSteps(bootstrap, consoleUrl) {
      const option = kafkaListen.port === defaultPort ? '' : ` --bootstrap ${bootstrap}`;
      const address = parseSocketAddress(bootstrap.split(',')[0] ?? '');
      const registryUrl = address && registryUrlOf(config, address);
      const places = [
        consoleUrl === undefined ? '' : `See topics and records in a browser: ${consoleUrl}\n`,
        registryUrl === undefined ? '' : `The schema registry for clients: ${registryUrl}\n`,
      ].join('');
      return `${places === '' ? '' : `\n${places}`}
Try it in another terminal:
  echo 'two coffees' | ${command} produce orders${option}
  ${command} consume orders --from-beginning${option}

Ctrl-C stops ${subject}; ${kept}.
`;
    },
    // The leading newline ends the ^C that the terminal echoes.
    stopped: `\nStopped.${storage === 'memory' ? '' : ` The data is in ${dataDir}.`}\n`,
  };
}

/** A single broker and a cluster keep separate data. Returns a note if the unused data contains topics. */
function describeUnused(
  dataDir: string,
  brokers: number,
  { single = [], cluster }: StoredData,
  isScript: boolean,
): string | undefined {
  const clusterTopics = cluster?.topics ?? [];
  const count = brokers === 1 ? (cluster?.brokers.length ?? 0) : brokers;
  const others = brokers === 1 ? clusterTopics : single;
  if (others.length === 0) return undefined;
  const ofOne = { what: 'the data of one broker', directory: dataDir, start: isScript ? 'npm start' : 'streambus dev' };
  const ofSeveral = {
    what: `the data of ${count} brokers`,
    directory: `${dataDir}/broker-*`,
    start: isScript ? `npm start -- --brokers ${count}` : `streambus dev --brokers ${count}`,
  };
  const [used, unused] = brokers === 1 ? [ofOne, ofSeveral] : [ofSeveral, ofOne];
  return `using ${used.what} in ${used.directory}; ${describeTopics(others)} in ${unused.what} in ${unused.directory}, which "${unused.start}" uses`;
}

function describeTopics(topics: readonly string[]): string {
  return topics.length === 1 ? `topic ${topics[0]} is` : `topics ${nameSome(topics)} are`;
}
