import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  type BrokerProcesses,
  makeTemporaryDirectory,
  runProgram,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { type Contents, readContents } from './contents.ts';
import { fill, fillMore } from './fill.ts';
import { type Ports, untilSettled } from './settled.ts';

const samplesDirectory = fileURLToPath(new URL('../../data-directories', import.meta.url));

/** Data directories that an earlier version has written, and what is in them. */
export interface Sample {
  /** Such as `version-1/one-broker`. */
  readonly name: string;
  /** How many brokers wrote it. */
  readonly brokers: number;
  readonly contents: Contents;
}

const cluster = { name: 'three-brokers', brokers: 3 };

/** The samples are older than what a broker forgets by default. */
const remember = ['offsets.retention.minutes=100000000', 'producer.id.expiration.ms=2147483647'];

export function listSamples(): readonly Sample[] {
  const files = readdirSync(samplesDirectory, { recursive: true, encoding: 'utf8' });
  return files
    .filter((file) => file.endsWith('.json'))
    .sort()
    .map((file) => ({
      name: file.slice(0, -'.json'.length),
      brokers: file.endsWith(`${cluster.name}.json`) ? cluster.brokers : 1,
      contents: JSON.parse(readFileSync(join(samplesDirectory, file), 'utf8')),
    }));
}

/** Unpacks a sample into a directory: `broker-1` and, of a cluster, `broker-2` and `broker-3`. */
export async function unpack({ name }: Pick<Sample, 'name'>, directory: string): Promise<void> {
  await tar('-xzf', join(samplesDirectory, `${name}.tar.gz`), '-C', directory);
}

/** Runs tar. */
export async function tar(...parameters: readonly string[]): Promise<void> {
  const { code, stderr } = await runProgram('tar', parameters);
  if (code !== 0) throw new Error(`tar ${parameters.join(' ')} failed: ${stderr}`);
}

/** So that clients without a login read and change ACLs. */
const security = ['authorizer.class.name=StandardAuthorizer', 'super.users=User:ANONYMOUS'];

/** Starts a broker for each directory. @param binary - the `bin/streambus.js` of another version than this one */
export async function startOn(directory: string, count: number, binary?: string): Promise<BrokerProcesses> {
  return startBrokerProcesses({
    dataDir: directory,
    count,
    settings: binary === undefined ? settingsFor(directory) : [...remember, ...clusterIdIn(directory)],
    ...(binary !== undefined && { binary }),
  });
}

/** What a broker of this version needs to show all that is in a sample. */
export function settingsFor(directory: string): readonly string[] {
  return [...remember, ...security, ...clusterIdIn(directory)];
}

/** Brokers that all have new addresses need the name of their cluster. */
function clusterIdIn(directory: string): readonly string[] {
  const file = join(directory, 'broker-1', 'broker.json');
  return existsSync(file) ? [`cluster.id=${JSON.parse(readFileSync(file, 'utf8')).clusterId}`] : [];
}

/** The ports for clients. */
export function portsOf(brokers: BrokerProcesses): Ports {
  return new Map(brokers.ids.map((id) => [id, brokers.of(id).port]));
}

/** Writes the samples of a version: one broker that was stopped, and three that were killed. */
export async function writeSamples(version: string, binary?: string): Promise<void> {
  mkdirSync(join(samplesDirectory, version), { recursive: true });
  for (const { name, brokers } of [{ name: 'one-broker', brokers: 1 }, cluster]) {
    await using directory = await makeTemporaryDirectory();
    const contents = await fillDirectory(directory.path, brokers, binary);
    const target = join(samplesDirectory, version, name);
    await tar('-czf', `${target}.tar.gz`, '-C', directory.path, '.');
    writeFileSync(`${target}.json`, `${JSON.stringify(contents, undefined, 2)}\n`);
  }
}

async function fillDirectory(directory: string, count: number, binary: string | undefined): Promise<Contents> {
  {
    await using brokers = await startOn(directory, count, binary);
    await untilSettled(portsOf(brokers));
    await fill(portsOf(brokers));
  }
  // Again, so that the logs have several leader epochs.
  await using brokers = await startOn(directory, count, binary);
  const ports = portsOf(brokers);
  await untilSettled(ports);
  await fillMore(ports);
  await untilSettled(ports);
  const contents = await readContents(ports);
  if (count === 1) await brokers.of(1).stop();
  return contents;
}
