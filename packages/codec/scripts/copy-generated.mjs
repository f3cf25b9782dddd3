import { cpSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** tsc leaves JavaScript and its typings where they are; the published package needs them beside what it compiled. */
const directoryOf = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));
rmSync(directoryOf('dist/generated'), { recursive: true, force: true });
cpSync(directoryOf('src/generated'), directoryOf('dist/generated'), { recursive: true });
