/** Follows docs/guides/production.md with the packed package, on hosts that each run real systemd. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeTemporaryDirectory, type TemporaryDirectory } from '@streambus-testing/harness';
import { Namespaces, noNamespaces } from '@streambus-testing/namespaces';
import { afterAll, beforeAll, describe, expect, it, onTestFailed } from 'vitest';
import { root, runIn } from '../src/index.ts';
import { bootHost, hasSystemd, type SystemdHost } from '../src/systemd-host.ts';

const page = readFileSync(join(root, 'docs/guides/production.md'), 'utf8');
const [init = '', install = '', wait = '', addPrometheus = ''] = Array.from(
  page.matchAll(/^```sh\n([^`]*)\n```/gm),
  ([, block]) => block,
);
const [selectConnection] = wait.split('\n');
const operatorId = 4;
const timeout = 600_000;
const polling = { timeout: 120_000, interval: 2000 };

let temporary: TemporaryDirectory;
const prefix = (): string => join(temporary.path, 'prefix');

/** Three machines and the operator's computer, each with its own network. */
async function startSite(name: string, stack: AsyncDisposableStack) {
  const network = stack.use(new Namespaces(4));
  const share = join(temporary.path, name, 'share');
  mkdirSync(share, { recursive: true });
  const addressOf = (id: number): string => network.peers[id - 1]?.address.host ?? '';
  const hosts = network.peers.map(({ id }) => `${addressOf(id)} host-${id}.test\n`).join('');
  let booted = 0;
  const boot = async (id: number): Promise<SystemdHost> => {
    const directory = join(temporary.path, name, `host-${++booted}`);
    const log = join(directory, 'var/log/services');
    onTestFailed(() => {
      if (existsSync(log)) console.error(`host ${id}:\n${readFileSync(log, 'utf8').slice(-3000)}`);
    });
    return stack.use(await bootHost({ root: directory, network: network.nameOf(id), prefix: prefix(), share, hosts }));
  };
  const operator = await boot(operatorId);
  return {
    network,
    addressOf,
    boot,
    operator,
    machines: [await boot(1), await boot(2), await boot(3)] as const,
    admin: (script: string) => operator.run(`${selectConnection}; ${script}`),
    install(host: SystemdHost, id: number, flags = ''): Promise<string> {
      cpSync(join(operator.root, `root/streambus-certs/broker-${id}`), join(host.root, `root/broker-${id}`), {
        recursive: true,
      });
      return host.run(`${install.replace('sudo ', '').replace('broker-1', `broker-${id}`)} ${flags}`);
    },
  };
}

async function startBucket(network: string, address: string, stack: AsyncDisposableStack): Promise<void> {
  const program = [
    '--conditions=@streambus/source',
    join(import.meta.dirname, '../programs/bucket.ts'),
    address,
    'KEY',
  ];
  const bucket = spawn('ip', ['netns', 'exec', network, process.execPath, ...program], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  stack.defer(() => void bucket.kill('SIGKILL'));
  await once(bucket.stdout, 'data');
}

describe.skipIf(noNamespaces !== undefined || !hasSystemd)('five commands (needs root, ip and systemd)', () => {
  beforeAll(async () => {
    temporary = await makeTemporaryDirectory();
    const npm = (...args: readonly string[]) => runIn({ directory: temporary.path }, 'npm', ...args);
    // The bundle is built before the long tests.
    const packed = await npm('pack', '--silent', '--ignore-scripts', join(root, 'apps/broker'));
    await npm(
      'install',
      '--global',
      '--prefix',
      prefix(),
      '--no-audit',
      '--no-fund',
      '--prefer-offline',
      `./${packed.trim()}`,
    );
    writeFileSync(join(prefix(), 'bin/node'), '');
  }, timeout);

  afterAll(() => temporary?.[Symbol.asyncDispose]());

  it('make a secured cluster with a backup in S3, which survives the loss of a machine', { timeout }, async () => {
    await using stack = new AsyncDisposableStack();
    const site = await startSite('bucket', stack);
    const { operator, admin, addressOf } = site;
    const [one, two, three] = site.machines;
    await startBucket(site.network.nameOf(operatorId), addressOf(operatorId), stack);
    const location = `'s3://bucket/main?endpoint=http://${addressOf(operatorId)}:9000'`;
    writeFileSync(
      join(operator.root, 'root/aws-credentials'),
      'aws_access_key_id=KEY\naws_secret_access_key=bucket-secret\n',
    );

    let output = await operator.run(
      init.replaceAll(/10\.0\.0\.(\d)/g, (_, id) => addressOf(Number(id))).replace('s3://backups/main', location),
    );
    await expect(site.install(one, 2)).rejects.toThrow('install broker-1 here');
    await one.run('test ! -e /etc/streambus; test -z "$(getent passwd streambus)"');
    output += await site.install(one, 1);
    output += await site.install(two, 2);
    await expect
      .poll(() => admin('streambus cluster wait --timeout 1s').catch(String), polling)
      .toMatch(/not ready.*until all its founders run.*refused authentication.*\.3:9092 cannot be reached/s);
    for (const id of [1, 2]) site.network.cut(id, 3);
    output += await site.install(three, 3);
    await expect
      .poll(() => admin('streambus cluster wait --timeout 1s').catch(String), polling)
      .toMatch(/\.3:9092 listens, .*open the peer ports/);
    site.network.heal();
    output += await operator.run(wait);
    const wrong = '--user admin --password-file streambus-certs/prometheus/prometheus.password';
    await expect(admin(`streambus cluster wait --timeout 1s ${wrong}`)).rejects.toThrow('user or password is wrong');
    expect(output).toMatch(/ready, with brokers 1, 2, 3; its backup in s3:\S+ works/);
    output += await one.run('cat /var/log/services /etc/systemd/system/streambus.service');
    expect(output).not.toContain('SB_FOREIGN_FILES');
    for (const secret of ['bucket-secret', await one.run('cat /etc/streambus/admin.password')])
      expect(output).not.toContain(secret);

    const pid = '$(systemctl show --value --property MainPID streambus)';
    expect(
      await one.run(`stat -c %U /proc/${pid}; grep Seccomp: /proc/${pid}/status; systemctl is-enabled streambus`),
    ).toBe('streambus\nSeccomp:\t2\nenabled\n');
    const anonymous = `streambus topics list --bootstrap ${addressOf(1)}:9092`;
    await expect(operator.run(anonymous)).rejects.toThrow('expects TLS');
    await expect(operator.run(`${anonymous} --tls-ca streambus-certs/authority.pem`)).rejects.toThrow(
      'requires authentication',
    );
    await admin(addPrometheus);
    const password = 'streambus-certs/prometheus/prometheus.password';
    await expect(admin(`streambus topics create a --user prometheus --password-file ${password}`)).rejects.toThrow(
      'permission',
    );
    const scrape = `curl -fsS --cacert streambus-certs/prometheus/authority.pem https://${addressOf(1)}:9644/metrics`;
    await expect(operator.run(scrape)).rejects.toThrow('401');
    expect(await operator.run(`${scrape} --user "prometheus:$(cat ${password})"`)).toContain('streambus_');

    const before = await two.run(`echo ${pid}`);
    await operator.run('streambus certs renew');
    await site.install(two, 2, '--replace broker.pem');
    const served = `openssl s_client -connect ${addressOf(2)}:9092 </dev/null 2>/dev/null | openssl x509`;
    await expect
      .poll(() => operator.run(served), polling)
      .toBe(await operator.run('openssl x509 -in streambus-certs/broker-2/broker.pem'));
    expect(await two.run(`echo ${pid}`)).toBe(before);

    await admin('streambus topics create orders --partitions 3');
    const produce = (from: number) =>
      admin(`for n in 0 1 2; do seq $((${from} + n)) 3 ${from + 299} | streambus produce orders --partition $n; done`);
    const consume = (topic: string) =>
      admin(`streambus consume ${topic} --from-beginning --exit-on-end 2>/dev/null | sort -n`);
    const all = await operator.run('seq 600');
    await produce(1);
    await one[Symbol.asyncDispose]();
    await produce(301);
    expect(await consume('orders')).toBe(all);
    await expect
      .poll(() => admin('streambus cluster wait --timeout 1s').catch(String), polling)
      .toMatch(/not ready.*broker 1 is down/s);

    await admin('streambus cluster replace 1');
    await site.install(await site.boot(1), 1, `--join ${addressOf(2)}`);
    expect(await operator.run(wait)).toContain('ready, with brokers 1, 2, 3; its backup');
    expect(await consume('orders')).toBe(all);

    const writtenMs = Date.now();
    const savedUntil = async () =>
      Date.parse(/complete until (\S+)/.exec(await admin('streambus backup status'))?.[1] ?? '');
    await expect.poll(savedUntil, polling).toBeGreaterThan(writtenMs);
    const credentials = 'AWS_SHARED_CREDENTIALS_FILE=streambus-certs/broker-1/aws-credentials';
    await admin(
      `${credentials} streambus restore --from ${location} --bootstrap ${addressOf(2)}:9092 --topic orders --as saved`,
    );
    expect(await consume('saved')).toBe(all);
  });

  it('work with host names, another data directory and a shared backup directory; a fourth machine joins', {
    timeout,
  }, async () => {
    await using stack = new AsyncDisposableStack();
    const { operator, machines, admin, ...site } = await startSite('share', stack);
    await operator.run(
      "streambus cluster init host-1.test host-2.test host-3.test --backup file:/mnt/backup --data-dir '/srv/fast disk/data'",
    );
    // The first machine would give its user another id than the others.
    await machines[0].run('useradd --system other');
    for (const [index, host] of machines.entries()) await site.install(host, index + 1);
    expect(await operator.run(wait)).toContain('its backup in file:/mnt/backup works');
    expect(await machines[1].run('streambus cluster install /etc/streambus')).not.toMatch(
      /^ {2}(create|write|set|start)/m,
    );

    await operator.run('streambus certs add --broker 4=host-4.test');
    await site.install(operator, 4);
    expect(await admin('streambus cluster wait --brokers 4')).toContain('brokers 1, 2, 3, 4; its backup');
  });
});
