/** Real brokers in the test's own process, and clients for them. */
export { startTcpProxy, type TcpProxy, watchChild } from '@streambus-testing/processes';
export * from './protocol-client.ts';
export * from './run-command.ts';
export * from './temporary-directory.ts';
export * from './test-broker.ts';
export * from './test-cluster.ts';
export * from './variations.ts';
