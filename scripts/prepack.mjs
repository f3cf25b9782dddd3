// The prepack script of every published package: like prepare.mjs, and it copies the repository's license into the package,
// which pnpm would do but npm does not.
import { copyFileSync } from 'node:fs';

copyFileSync(new URL('../LICENSE', import.meta.url), 'LICENSE');
await import('./prepare.mjs');
