// The root's `prepare`: npm runs it for `npm install URL-OF-THIS-REPOSITORY` and `npm pack`, on the machine's own Node. pnpm runs it
// after installing the repository for work on it, which builds when something is run.
import { lstatSync, mkdirSync, realpathSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { exitLike, preparePackage, repositoryRoot } from './toolchain.mjs';

if (!process.env['npm_config_user_agent']?.startsWith('pnpm/')) await prepare();

async function prepare() {
  const problem = createRequire(import.meta.url)('../apps/broker/bin/supported.js').whyUnsupportedHere();
  if (problem !== undefined) {
    console.error(problem);
    process.exit(1);
  }
  const notReady = await preparePackage();
  if (notReady !== undefined) exitLike(notReady);
  makePlace();
}

/**
 * For `npm install --global URL` npm first installs its temporary clone, as a link to it, and then unpacks the package through that link into the
 * clone, which it deletes. A directory in place of the link gets the package.
 */
function makePlace() {
  const { npm_config_global: isGlobal, npm_config_global_prefix: prefix = '' } = process.env;
  if (isGlobal !== 'true' || !/[\\/]tmp[\\/]git-clone[^\\/]*$/.test(repositoryRoot)) return;
  const place = join(prefix, 'lib', 'node_modules', 'streambus');
  if (lstatSync(place, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return;
  if (realpathSync(place) !== realpathSync(repositoryRoot)) return;
  rmSync(place);
  mkdirSync(place);
}
