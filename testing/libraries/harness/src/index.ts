/** Real processes for tests and benchmarks. */
export { freePort } from '@streambus/runtime/node';
export * from '@streambus-testing/processes';
export { type BrokerProcess, type BrokerProcessOptions, startBrokerProcess } from './broker-process.ts';
export {
  type BrokerProcesses,
  type BrokerProcessesOptions,
  fileHeavySettings,
  startBrokerProcesses,
} from './broker-processes.ts';
export { cached } from './cache.ts';
export { fetchBy, MissingError, runOrThrow, skipMissing } from './fetch.ts';
export { connectKafka, type KafkaClient } from './kafka-client.ts';
export { ignoreKafkajsTimerWarning } from './kafkajs-warning.ts';
export { type MeasuredBroker, startMeasuredBroker } from './measured-broker.ts';
export { type Step, stepsOf } from './page-steps.ts';
export { type PlantedBug, plantBug } from './plant-bug.ts';
export { hasPgBouncer, hasPostgres, type PostgresServer, startPgBouncer, startPostgres } from './postgres.ts';
export { buildRelease, checkoutRelease, lastRelease, type Release, releases } from './releases.ts';
export {
  type BrokerReady,
  ownBinary,
  type SpawnBrokerOptions,
  type SpawnedBroker,
  spawnBroker,
} from './spawn-broker.ts';
export { runStreambus, streambusOutput } from './streambus-command.ts';
