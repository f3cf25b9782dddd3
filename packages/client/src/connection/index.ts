/**
 * One connection to one broker, for the CLI. Not published. It loads neither routing nor option schemas, because every
 * command imports it while the user waits.
 *
 * @packageDocumentation
 */
export { BrokerConnection } from './broker-connection.ts';
export { ConnectionError, type ConnectionProblem, describeTimeout } from './connection-error.ts';
export { nodePorts } from './node-ports.ts';
