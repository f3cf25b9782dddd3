import { onAbort, rethrowProgrammingError, toError, withDeadline } from '@streambus/runtime';
import { ObjectStoreError } from '../store/errors.ts';
import type { CredentialPorts, CredentialSource, Credentials } from './credentials.ts';
import { fromInstance } from './instance.ts';
import { fromSharedFile, mentionsProfile, sharedFilesOf } from './shared-file.ts';

/** A `credential_process` may hang, and all requests wait for it. */
const providerTimeoutMs = 120_000;

/**
 * The first source that is configured: environment, web identity, profile, container. Static keys do not load the AWS
 * SDK.
 *
 * The instance metadata service is used only if `instanceEndpoint` is set, and is then the only source.
 */
export function findCredentials(
  ports: CredentialPorts,
  region: () => string,
  instanceEndpoint: URL | undefined,
): CredentialSource {
  if (instanceEndpoint !== undefined) return () => fromInstance(ports, instanceEndpoint);
  return async () =>
    (await fromEnvironment(ports)) ??
    (await tryWebIdentity(ports, region())) ??
    (await tryProfile(ports, region())) ??
    (await tryContainer(ports));
}

async function tryWebIdentity(ports: CredentialPorts, region: string): Promise<Credentials | undefined> {
  const { AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile, AWS_ROLE_ARN: roleArn } = ports.environment;
  if (!tokenFile || !roleArn) return undefined;
  return withSdk(ports, `the role ${roleArn}`, async () => {
    const { fromWebIdentity } = await import('./aws-sdk.ts');
    return fromWebIdentity(ports, region, { roleArn, tokenFile });
  });
}

async function tryProfile(ports: CredentialPorts, region: string): Promise<Credentials | undefined> {
  const files = sharedFilesOf(ports.environment);
  const { profile, credentialsPath, configPath, isNamed } = files;
  const found =
    (await fromSharedFile(ports.disk, files)) ??
    ((await mentionsProfile(ports.disk, files))
      ? await withSdk(ports, `the profile ${profile}`, async () => {
          const { fromProfile } = await import('./aws-sdk.ts');
          return fromProfile(ports, region, files);
        })
      : undefined);
  if (found !== undefined || !isNamed) return found;
  const other = configPath === '' ? '' : `, and ${configPath} names no other source for it`;
  const message = `${credentialsPath || '~/.aws/credentials'} has no aws_access_key_id and aws_secret_access_key in [${profile}]${other}`;
  throw new ObjectStoreError('STORE_DENIED', message);
}

async function tryContainer(ports: CredentialPorts): Promise<Credentials | undefined> {
  const { AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: relative, AWS_CONTAINER_CREDENTIALS_FULL_URI: full } =
    ports.environment;
  return relative || full
    ? withSdk(ports, 'the container', async () => {
        const { fromContainer } = await import('./aws-sdk.ts');
        return fromContainer(ports);
      })
    : undefined;
}

async function withSdk(
  { clock, signal }: CredentialPorts,
  what: string,
  provide: () => Promise<Credentials | undefined>,
): Promise<Credentials | undefined> {
  const timeoutError = (): Error => new Error(`no response within ${providerTimeoutMs / 1000} s`);
  const closed = new AbortController();
  const stopListening = onAbort(signal, () => closed.abort(new Error('the store was closed')));
  try {
    signal.throwIfAborted();
    return await withDeadline(provide(), { clock, timeoutMs: providerTimeoutMs, timeoutError, signal: closed.signal });
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    // The cause is omitted, because SDK errors carry the response, which would be logged with them.
    const message = `cannot get credentials of ${what}: ${toError(thrown).message}`;
    throw new ObjectStoreError('STORE_DENIED', message, { retriable: true });
  } finally {
    stopListening();
  }
}

/** Reads `AWS_ACCESS_KEY_ID`, `AWS_SECRET_ACCESS_KEY` and `AWS_SESSION_TOKEN`. */
async function fromEnvironment({
  environment,
}: Pick<CredentialPorts, 'environment'>): Promise<Credentials | undefined> {
  const accessKeyId = environment['AWS_ACCESS_KEY_ID'];
  const secretAccessKey = environment['AWS_SECRET_ACCESS_KEY'];
  const sessionToken = environment['AWS_SESSION_TOKEN'];
  if (!accessKeyId || !secretAccessKey) return undefined;
  return { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) };
}
