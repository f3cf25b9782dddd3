import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  inNamespace,
  makeTemporaryDirectory,
  ownBinary,
  runOrThrow,
  runProgram,
  spawnBroker,
  startLineProcess,
} from '@streambus-testing/harness';
import { Namespaces, noNamespaces } from '@streambus-testing/namespaces';
import { type Guest, type GuestOptions, guestNeeds, hasGuestTools, startGuest } from '../guest/guest.ts';
import { retryIfSlow } from './slow-machine.ts';

export const siteNeeds = `${guestNeeds}, ip`;
export const hasSiteTools: boolean = hasGuestTools && noNamespaces === undefined;

const bucketHost = '10.0.0.9';

/**
 * The machines of the manual, in a network namespace with no route out. 10.0.0.1 is a guest. The brokers at 10.0.0.2 and
 * 10.0.0.3 and the operator's commands run on the host, because emulation is too slow for all of them.
 */
export interface Site extends AsyncDisposable {
  readonly guest: Guest;
  /** The operator's working directory, for `streambus-certs`. */
  readonly directory: string;
  /** Runs a script on the operator's computer; resolves with its stdout. @throws Error with its output if it fails */
  admin(script: string): Promise<string>;
  /** Copies `streambus-certs` from the guest to the operator's computer. */
  fetchClusterFiles(): Promise<void>;
  /** Starts a fake S3; resolves with a backup location in it. */
  startBucket(): Promise<string>;
  /**
   * Starts a broker from its directory in `streambus-certs`, as production.md says for a machine without root.
   *
   * @param changes - settings; undefined removes one
   */
  startHostBroker(id: 2 | 3, binary?: string, changes?: Readonly<Record<string, unknown>>): Promise<void>;
  /** All that the brokers on the host have logged. */
  hostLog(): string;
  /** The ends of all logs, for a test that has failed. */
  describeLogs(): Promise<string>;
}

export async function startSite(options: Pick<GuestOptions, 'prefix' | 'disks'>): Promise<Site> {
  await using stack = new AsyncDisposableStack();
  const { path: directory } = stack.use(await makeTemporaryDirectory());
  const namespace = stack.use(new Namespaces(1)).nameOf(1);
  const device = 'guest';
  const ip = (words: string) => runOrThrow('ip', '-n', namespace, ...words.split(' '));
  await ip(`tuntap add ${device} mode tap`);
  for (const host of ['10.0.0.2', '10.0.0.3', bucketHost]) await ip(`address add ${host}/24 dev ${device}`);
  await ip(`link set ${device} up`);
  const guest = stack.use(await startGuest({ ...options, tap: { namespace, device, address: '10.0.0.1' } }));
  const resources = stack.move();
  const connectionFile = join(directory, 'streambus-certs/admin.properties');
  let hostLog = '';
  const runOnHost = async (script: string): Promise<string> => {
    const command = `streambus() { "${process.execPath}" "${ownBinary}" "$@"; }\n${script}`;
    const { code, stdout, stderr } = await runProgram(
      ...inNamespace(namespace, 'bash', ['-eo', 'pipefail', '-c', command]),
      {
        cwd: directory,
        environment: { STREAMBUS_COMMAND_CONFIG: connectionFile },
        timeoutMs: 600_000,
      },
    );
    if (code !== 0) throw new Error(`${script} ended with ${code}:\n${stdout}${stderr}`);
    return stdout.toString();
  };
  return {
    guest,
    directory,
    admin: (script) => retryIfSlow(() => runOnHost(script)),
    async fetchClusterFiles() {
      await guest.copyOut('/root/streambus-certs', directory);
      await writeFile(connectionFile, (await readFile(connectionFile, 'utf8')).replaceAll('/root/', `${directory}/`));
    },
    async startBucket() {
      const program = ['--conditions=@streambus/source', join(import.meta.dirname, '../../programs/bucket.ts')];
      const bucket = startLineProcess(...inNamespace(namespace, process.execPath, [...program, bucketHost]));
      await resources.use(bucket).until('the bucket listens', (lines) => lines.includes('ready'));
      return `s3://bucket/main?endpoint=http://${bucketHost}:9000`;
    },
    async startHostBroker(id, binary = ownBinary, changes = {}) {
      const file = join(directory, `streambus-certs/broker-${id}/broker.json`);
      const settings = (await readFile(file, 'utf8'))
        .replaceAll('0.0.0.0', `10.0.0.${id}`)
        .replaceAll('/etc/streambus', dirname(file))
        .replaceAll('/var/lib/streambus', join(directory, `data-${id}`));
      await writeFile(file, JSON.stringify({ ...JSON.parse(settings), ...changes }));
      const broker = spawnBroker({
        args: ['start', '--config', dirname(file)],
        binary,
        namespace,
        environment: {
          AWS_SHARED_CREDENTIALS_FILE: join(dirname(file), 'aws-credentials'),
          no_proxy: bucketHost,
          NO_PROXY: bucketHost,
        },
        onStderr(text) {
          hostLog += text;
        },
      });
      resources.defer(() => broker.kill());
    },
    hostLog: () => hostLog,
    async describeLogs() {
      const journal = await guest.run('journalctl --lines 80 --no-hostname', { timeoutMs: 60_000 }).catch(String);
      return `the guest:\n${journal}\nthe host's brokers:\n${hostLog.slice(-8000)}`;
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
