/**
 * Writes the bucket of this version, the data directory of its broker, and what users have stored in them:
 *
 *     npm run stored-buckets --prefix testing/checks/clients -- version-2
 */
import { writeBucket } from '../src/data-directories/stored-buckets.ts';

const [name] = process.argv.slice(2);
if (name === undefined) throw new Error('the name of a bucket is missing, such as version-2');
await writeBucket(name);
