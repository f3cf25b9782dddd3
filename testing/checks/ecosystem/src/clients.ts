import { fileURLToPath } from 'node:url';
import type { ClientCommand } from './client-program.ts';
import { goCommand } from './go.ts';
import { javaCommand, onJava17 } from './java.ts';
import { pythonCommand } from './python.ts';

/** A client that has a program here. */
export interface Client {
  readonly name: string;
  /** Whether it can authenticate with a token that it is given. */
  readonly hasTokens: boolean;
  /** Fetches what it needs, and resolves with how it is run. @throws MissingError where it cannot be run */
  prepare(): Promise<ClientCommand>;
  /** The same for its program that uses transactions. */
  prepareTransactions(): Promise<ClientCommand>;
}

const nodeProgram = (name: string): string => fileURLToPath(new URL(`../programs/node/${name}.ts`, import.meta.url));

const nodeCommand = async (program: string, ...options: readonly string[]): Promise<ClientCommand> => ({
  command: process.execPath,
  parameters: [...options, nodeProgram(program)],
  environment: { KAFKAJS_NO_PARTITIONER_WARNING: '1' },
});

const nodeClient = (name: string, program: string, ...options: readonly string[]): Client => ({
  name,
  hasTokens: true,
  prepare: () => nodeCommand(program, ...options),
  prepareTransactions: () => nodeCommand(`${program}-transactions`, ...options),
});

/** Programs written for kafkajs use the package of this repository instead. */
const withAlias = ['--conditions=@streambus/source', '--import', nodeProgram('as-kafkajs')];

const pythonClient = (name: string, program: string, requirements = 'newest.txt'): Client => ({
  name,
  hasTokens: true,
  prepare: () => pythonCommand(`${program}_program.py`, requirements),
  prepareTransactions: () => pythonCommand(`${program}_transactions.py`, requirements),
});

const goClient = (name: string, program: string): Client => ({
  name,
  hasTokens: true,
  prepare: () => goCommand(program),
  prepareTransactions: () => goCommand(`${program}-transactions`),
});

function javaClient(version: string): Client {
  const isOld = version.startsWith('2.');
  const prepare = async (program: string): Promise<ClientCommand> => {
    const command = await javaCommand(program, 'clients.xml', `-Dkafka.version=${version}`);
    return isOld ? onJava17(command) : command;
  };
  return {
    name: `Java client ${version}`,
    // Before 3.1 an application has to bring a class for that.
    hasTokens: !isOld,
    prepare: () => prepare('Client'),
    prepareTransactions: () => prepare('Transactions'),
  };
}

/** All clients. */
export const clients: readonly Client[] = [
  nodeClient('kafkajs', 'kafkajs'),
  nodeClient('@streambus/kafkajs', 'kafkajs', ...withAlias),
  nodeClient('@platformatic/kafka', 'platformatic'),
  pythonClient('newest librdkafka', 'confluent_kafka'),
  pythonClient("system's librdkafka", 'confluent_kafka', 'system-librdkafka.txt'),
  pythonClient('kafka-python', 'kafka_python'),
  pythonClient('aiokafka', 'aiokafka'),
  goClient('franz-go', 'franz-go'),
  goClient('Sarama', 'sarama'),
  javaClient('4.4.0'),
  javaClient('2.8.2'),
];
