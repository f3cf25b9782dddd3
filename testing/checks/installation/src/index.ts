/** The package as its users get it. */

export { type LocalRegistry, startLocalRegistry } from './local-registry.ts';
export { hasConfluentKafka, startClusterOf, startPythonClient } from './main-job.ts';
export { install, packBroker, packLibraries, prepareLibraries, publishAll, root, runIn } from './npm.ts';
export { type PagePlan, scriptOf, type Treatment } from './page-script.ts';
export { brokerPrograms, copyProgram } from './programs.ts';
export { readmeExample } from './readme.ts';
export { toolchainFiles } from './toolchain-programs.ts';
export { hasWine, startWine, type Wine, windowsNode } from './wine.ts';
