/** Kafka clients of all languages behind one set of commands. */

export { MissingError } from '@streambus-testing/harness';
export { type ApacheKafka, type ApacheKafkaOptions, startApacheKafka } from './apache-kafka.ts';
export { type ClientCommand, ClientProgram } from './client-program.ts';
export { type Client, clients } from './clients.ts';
export { goFileCommand, goTestCommand } from './go.ts';
export { javaClassPath, javaCommand, javaLibraries } from './java.ts';
export { KafkaTools } from './kafka-tools.ts';
export { newestLibrdkafka, pythonCommand } from './python.ts';
export { type RegistryClient, registryClients } from './registry-clients.ts';
