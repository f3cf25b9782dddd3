/**
 * In-memory nodes on a manual clock, for testing code that is built on them.
 *
 * @packageDocumentation
 */
export { lookInside, type ReplicaInside } from './look-inside.ts';
export { createMortalDisk, type MortalDisk } from './mortal-disk.ts';
export {
  type StoppableTestCluster,
  startTestCluster,
  type TestCluster,
  type TestClusterOptions,
  type TestMember,
} from './test-cluster.ts';
export { startTestNode, type TestNode, type TestNodeOptions } from './test-node.ts';
export { startTestStores, type TestStoreCluster } from './test-stores.ts';
