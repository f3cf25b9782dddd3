import { type CliContext, CliError } from '@streambus/cli';
import {
  type Credentials,
  type ObjectStore,
  ObjectStoreError,
  openS3Store,
  type S3Options,
} from '@streambus/object-store';
import { refusal } from './layout.ts';

/**
 * Reads one access key, in the format of `~/.aws/credentials` or as variables. A file with several profiles is refused,
 * so that an operator's other keys never reach the brokers.
 *
 * @throws CliError that shows nothing of the text
 */
export function parseCredentials(text: string, source: string): Credentials {
  const valuesOf = (key: string): readonly string[] =>
    Array.from(
      text.matchAll(new RegExp(`^[ \\t]*(?:export )?${key}[ \\t]*=[ \\t]*(["']?)(\\S+)\\1(?!\\S)`, 'gim')),
      (match) => match[2] ?? '',
    );
  const [accessKeyId, ...others] = valuesOf('aws_access_key_id');
  const [secretAccessKey] = valuesOf('aws_secret_access_key');
  const fail = (problem: string): CliError => new CliError('CLI_USAGE', `${source} ${problem}`);
  if (accessKeyId === undefined || secretAccessKey === undefined)
    throw fail('must have the lines aws_access_key_id=ID and aws_secret_access_key=SECRET');
  if (others.length > 0) throw fail('has several access keys; give only the one for the brokers');
  if (valuesOf('aws_session_token').length > 0) throw fail('has a session token, which expires; give a permanent key');
  return { accessKeyId, secretAccessKey };
}

export function formatCredentials({ accessKeyId, secretAccessKey }: Credentials): string {
  return `[default]\naws_access_key_id = ${accessKeyId}\naws_secret_access_key = ${secretAccessKey}\n`;
}

/**
 * Runs a check on a bucket.
 *
 * @param context - its environment must not have the caller's AWS variables, which the brokers would lack
 * @param skipFlag - the option that skips the check
 * @throws CliError
 */
export async function checkBucket(
  bucket: S3Options,
  { clock, disk, environment }: Pick<CliContext, 'clock' | 'disk' | 'environment'>,
  skipFlag: string,
  check?: (store: ObjectStore) => Promise<void>,
): Promise<void> {
  const store = openS3Store({ ...bucket, maxAttempts: 2, silenceMs: 10_000 }, { clock, disk, environment });
  try {
    await store.list({ pageSize: 1 }).next();
    await check?.(store);
  } catch (thrown) {
    if (!(thrown instanceof ObjectStoreError)) throw thrown;
    throw refusal(
      `the backup location does not work: ${thrown.message}\ncorrect that, or skip this check with ${skipFlag}`,
    );
  } finally {
    await store.close();
  }
}
