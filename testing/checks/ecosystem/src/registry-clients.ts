import { copyFile, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { cached, fetchBy } from '@streambus-testing/harness';
import type { ClientCommand } from './client-program.ts';
import { goCommand } from './go.ts';
import { javaCommand } from './java.ts';
import { pythonCommand } from './python.ts';

/** Serializers with a client for a schema registry. */
export interface RegistryClient {
  readonly name: string;
  readonly formats: readonly string[];
  /** Fetches what it needs, and resolves with how it is run. @throws MissingError where it cannot be run */
  prepare(): Promise<ClientCommand>;
}

const programs = fileURLToPath(new URL('../programs/node', import.meta.url));

const nodeClient = (name: string, client: string, ...more: readonly string[]): RegistryClient => ({
  name,
  formats: ['avro', 'json', ...more],
  async prepare() {
    packages ??= fetchPackages();
    return {
      command: process.execPath,
      parameters: [`${programs}/registry-clients.ts`, client],
      environment: { REGISTRY_PACKAGES: await packages },
    };
  },
});

let packages: Promise<string> | undefined;

/** They have hundreds of packages, which nothing else here needs. */
async function fetchPackages(): Promise<string> {
  const wanted = `${programs}/registry-packages.json`;
  return cached('node-registry', [process.version, await readFile(wanted)], async (directory) => {
    await copyFile(wanted, `${directory}/package.json`);
    await fetchBy('npm', 'install', '--prefix', directory, '--ignore-scripts', '--no-audit', '--no-fund', '--silent');
  });
}

/** All clients. */
export const registryClients: readonly RegistryClient[] = [
  nodeClient('@confluentinc/schemaregistry', 'confluent', 'protobuf'),
  nodeClient('@kafkajs/confluent-schema-registry', 'kafkajs'),
  nodeClient('@platformatic/kafka', 'platformatic'),
  {
    name: 'confluent-kafka for Python',
    formats: ['avro', 'json', 'protobuf'],
    prepare: () => pythonCommand('registry_program.py', 'registry.txt'),
  },
  { name: 'franz-go', formats: ['avro', 'json'], prepare: () => goCommand('franz-go-registry') },
  { name: 'Apache Avro for Java', formats: ['avro'], prepare: () => javaCommand('AvroRecords', 'avro.xml') },
];
