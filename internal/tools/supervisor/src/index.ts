/**
 * Runs brokers as child processes.
 *
 * @packageDocumentation
 */

export { Machine } from './machine/machine.ts';
export { authenticateThroughProcess } from './machine/machine-authentication.ts';
export { layOutMachine, type MachineProcess } from './machine/machine-layout.ts';
export { removedLine } from './machine/machine-process.ts';
export { type ChildBroker, startChildBroker } from './processes/child-broker.ts';
export { type DeveloperBroker, layOutCluster } from './processes/developer-cluster.ts';
export { maxLocalBrokers } from './processes/max-local-brokers.ts';
export { PeerLinks } from './processes/peer-links.ts';
export { type Reaper, startReaper } from './processes/reaper.ts';
export { createTemporaryDirectory, type TemporaryDirectory } from './processes/temporary-directory.ts';
