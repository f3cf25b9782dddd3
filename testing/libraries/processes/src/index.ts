/** Child processes for tests and benchmarks. */
export { type Child, inNamespace, watchChild } from './child.ts';
export { eventually, within } from './deadline.ts';
export { type LineProcess, startLineProcess } from './line-process.ts';
export { uniqueLoopbackHost } from './loopback.ts';
export { machineMs, machineNs, ObservedProcess, sendEvent, type Timed } from './observed-process.ts';
export { ProcessCluster, type ProcessClusterOptions } from './process-cluster.ts';
export { hasProgram, type ProgramOptions, type ProgramResult, runProgram } from './program.ts';
export { type Api, type Remote, type RemoteOptions, serveCalls, startRemote } from './remote-process.ts';
export { hasSeaweedFs, type S3Server, startSeaweedFs } from './seaweedfs.ts';
export { startTcpProxy, type TcpProxy, type TcpProxyOptions } from './tcp-proxy.ts';
export { makeTemporaryDirectory, type TemporaryDirectory } from './temporary-directory.ts';
