/**
 * Writes the data directories of a version, and what users have stored in them:
 *
 *     npm run data-directories --prefix testing/checks/clients -- version-3
 *
 * A path after the name is the `bin/streambus.js` of another version than this one.
 */
import { writeSamples } from '../src/data-directories/samples.ts';

const [name, binary] = process.argv.slice(2);
if (name === undefined) throw new Error('the name of a directory is missing, such as version-2');
await writeSamples(name, binary);
