import { fileURLToPath } from 'node:url';

/** This file is two directories below the package's root in the sources, in the compiled files and in the bundle. */
const pathOf = (name: string): string => fileURLToPath(new URL(`../../${name}`, import.meta.url));

export const commandScript: string = pathOf('bin/streambus.js');

/** The script that runs one broker of `startCluster`. */
export const testedBrokerScript: string = pathOf('bin/tested-broker.js');

/** The built files of the console's page, with a trailing slash. */
export const consolePageDirectory: string = pathOf('dist/bundle/console-page/');

/** Where the bundle has its copies of files from deploy/. */
export const deployDirectory: string = pathOf('dist/bundle');
