import { type ClientCommand, javaCommand, pythonCommand } from '../../src/index.ts';

export type CommandOf = (file: string) => Promise<ClientCommand>;

export const node: CommandOf = async (file) => ({
  command: process.execPath,
  parameters: ['--conditions=@streambus/source', file],
});

/** The file in place of the program of this repository that needs the same packages. */
export const python: CommandOf = async (file) => ({
  ...(await pythonCommand('confluent_kafka_program.py', 'newest.txt')),
  parameters: [file],
});

export const java: CommandOf = async (file) => {
  const { command, parameters } = await javaCommand('Client', 'clients.xml', '-Dkafka.version=4.4.0');
  return { command, parameters: [...parameters.slice(0, -1), file] };
};
