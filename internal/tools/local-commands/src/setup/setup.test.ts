import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { type CertificateAuthority, type CertificateRole, createCa } from '@streambus/certificates';
import type { CliContext } from '@streambus/cli';
import { clusterIdOf } from '@streambus/cluster';
import { openObjectStore } from '@streambus/object-store';
import { s3Failure, startFakeS3 } from '@streambus/object-store/testing';
import { readWholeFile, replaceFile } from '@streambus/runtime';
import { nodeClock as clock } from '@streambus/runtime/node';
import { Command } from 'commander';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { unitPath } from '../base/unit-file.ts';
import { define as defineCerts } from '../commands/certs.ts';
import { checkService } from '../doctor/check-service.ts';
import { FakeMachine } from './fake-machine.ts';
import { type GrowOptions, growCluster } from './grow-cluster.ts';
import { type InitOptions, initCluster } from './init-cluster.ts';
import { installMachine } from './install-machine.ts';
import type { InstallOptions } from './installation.ts';
import { reportedSettings } from './running-broker.ts';

const shipped = (path: string): string => readFileSync(new URL(`../../../../../${path}`, import.meta.url), 'utf8');
const three = '10.0.0.1 10.0.0.2 10.0.0.3';
const key = 'aws_access_key_id = KEY\naws_secret_access_key = top-secret\n';

const s3 = await startFakeS3();
const bucket = { backup: `s3://bucket/main?endpoint=${s3.endpoint}`, backupCredentials: '/key' };
afterAll(() => s3.close());

let machine: FakeMachine;

const read = async (path: string) => Buffer.from(await readWholeFile(machine.disk, path)).toString();
const settingsIn = async (directory: string) => JSON.parse(await read(`${directory}/broker.json`));
const writeData = (nodeId: number) =>
  write('/var/lib/streambus/broker.json', JSON.stringify({ clusterId: 'old', nodeId }));

async function write(path: string, text: string): Promise<void> {
  await machine.disk.makeDirectory(dirname(path));
  await replaceFile(machine.disk, path, Buffer.from(text));
}

async function filesIn(directory = ''): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const { name, kind } of await machine.disk.list(directory || '/')) {
    const path = `${directory}/${name}`;
    Object.assign(
      files,
      kind === 'directory' ? { [path]: '', ...(await filesIn(path)) } : { [path]: await read(path) },
    );
  }
  return files;
}

async function init(options: Partial<InitOptions> = {}, addresses = three): Promise<string> {
  const defaults = { dir: '/c', dataDir: '/var/lib/streambus', days: 365, check: true };
  await initCluster(addresses.split(' '), { ...defaults, ...options }, machine.context, machine.resolve);
  return String(machine.stdout.read());
}

async function install(options: Partial<InstallOptions> = {}, directory = '/c/broker-1'): Promise<string> {
  machine.stdout.read();
  await installMachine(directory, { backupCheck: true, start: true, service: true, ...options }, machine.context);
  return String(machine.stdout.read());
}

async function certs(line: string): Promise<void> {
  const command = new Command().exitOverride();
  defineCerts(command, { ...machine.context, stderr: machine.stdout } as unknown as CliContext);
  await command.parseAsync([...line.split(' '), '--dir', '/c'], { from: 'user' });
}

async function expectRefusal(command: () => Promise<unknown>, message: string): Promise<void> {
  const before = [await filesIn(), [...machine.changes]];
  await expect(command()).rejects.toThrow(message);
  expect([await filesIn(), machine.changes]).toEqual(before);
}

async function reset(): Promise<void> {
  machine = new FakeMachine();
  s3.fault = ({ headers }) => (headers.authorization?.includes('=KEY/') ? undefined : s3Failure(403, 'AccessDenied'));
  s3.ignoresConditions = false;
  for (const path of ['systemd/streambus.service', 'prometheus/prometheus.yml', 'prometheus/streambus.rules.yml'])
    await write(`/deploy/${basename(path)}`, shipped(`deploy/${path}`));
  for (const path of ['/run/systemd/system', '/etc/systemd/system']) await machine.disk.makeDirectory(path);
  await write('/usr/bin/node', 'node');
  await write('/key', key);
}

beforeEach(reset);

describe('cluster init', () => {
  it('writes the files that the manual shows, and keeps secrets private', async () => {
    const open = vi.spyOn(machine.disk, 'open');
    const output = await init(bucket);
    const block = (language: string) =>
      shipped('docs/guides/production.md').split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';
    const password = await read('/c/broker-3/admin.password');
    expect(await settingsIn('/c/broker-1')).toEqual({ ...JSON.parse(block('json')), 'backup.location': bucket.backup });
    expect(await read('/c/admin.properties')).toBe(
      block('properties').replace('PASSWORD', password).replace('streambus-certs', '/c'),
    );
    expect(await read('/c/prometheus/streambus.rules.yml')).toBe(shipped('deploy/prometheus/streambus.rules.yml'));
    const readable = new Set(open.mock.calls.flatMap(([path, mode]) => (mode === 'create' ? basename(path) : [])));
    expect([...readable]).toEqual(['.gitignore', 'authority.pem', 'prometheus.yml', 'streambus.rules.yml']);
    expect(output).not.toMatch(new RegExp(`${password}|top-secret`));
  });

  it('takes five machines, names, IPv6 and further settings', async () => {
    await init({ set: ['processes=2'] }, 'One.test six.test [FD00:0::3] 10.0.0.4 10.0.0.5');
    expect(await settingsIn('/c/broker-2')).toMatchObject({
      listeners: 'SASL_SSL://[::]:9092',
      'peer.listen': '[::]:9093',
      'default.replication.factor': 3,
      processes: '2',
    });
    expect(await read('/c/prometheus/prometheus.yml')).toContain(
      '["one.test:9644", "six.test:9644", "[fd00::3]:9644",',
    );
  });

  it.each([
    ['10.0.0.3 10.0.0.4', 'give 3 or 5'],
    ['10.0.0.256', 'neither'],
    ['10.0.3', 'neither'],
    ['10.0.0.3,', 'neither'],
    ['10.0.0.3:9092', 'has a port'],
    ['0:0::1', 'cannot connect'],
    ['0.0.0.0', 'cannot connect'],
    ['10.0.0.1', 'given twice'],
    ['one.test', 'are both 10.0.0.1'],
    ['typo.test', 'does not resolve'],
  ])('refuses the third address %s', (address, message) =>
    expectRefusal(() => init({}, `10.0.0.1 10.0.0.2 ${address}`), message),
  );

  it.each<[Partial<InitOptions>, string]>([
    [{ dir: '/deploy' }, 'exists'],
    [{ dataDir: 'data' }, 'absolute'],
    [{ backup: 'file:/home/backup' }, 'sandbox'],
    [{ backup: 'file:/var/lib/streambus/backup' }, 'inside'],
    [{ backup: bucket.backup }, 'need credentials'],
    [{ backupCredentials: '/key' }, 'needs --backup'],
    [{ set: ['proceses=2'] }, 'processes'],
    [{ set: ['node.id=2'] }, 'cannot change'],
  ])('refuses wrong options (%#)', (options, message) => expectRefusal(() => init(options), message));

  it.each([
    [key + key, 'several'],
    [`${key}aws_session_token=a`, 'expires'],
    ['top-secret', 'must have'],
  ])('refuses unfit credentials (%#)', async (text, message) => {
    await write('/key', text);
    await expectRefusal(() => init(bucket), message);
  });

  it('reads credentials that are written as variables', async () => {
    await write('/key', 'export AWS_ACCESS_KEY_ID="KEY"\r\nAWS_SECRET_ACCESS_KEY=top-secret\r\n');
    await init(bucket);
    expect(await read('/c/broker-2/aws-credentials')).toBe(`[default]\n${key}`);
  });

  it('refuses a bucket that is missing, read-only or ignores conditions, unless told not to check', async () => {
    s3.ignoresConditions = true;
    await expectRefusal(() => init(bucket), 'ignores the conditions');
    s3.fault = ({ method }) => (method === 'PUT' ? s3Failure(403, 'AccessDenied') : undefined);
    await expectRefusal(() => init(bucket), 'AccessDenied');
    s3.fault = () => s3Failure(404, 'NoSuchBucket');
    await expectRefusal(() => init(bucket), 'the bucket does not exist');
    expect(await init({ ...bucket, check: false })).toContain('is not checked yet');
    await expectRefusal(install, 'the bucket does not exist');
    await install({ backupCheck: false });
  });

  it('refuses the location of an earlier cluster with the same addresses', async () => {
    const backup = bucket.backup.replace('main', 'used');
    const store = openObjectStore(backup, { environment: { AWS_ACCESS_KEY_ID: 'KEY', AWS_SECRET_ACCESS_KEY: 'b' } });
    const peers = three.split(' ').map((host, index) => ({ id: index + 1, address: { host, port: 9093 } }));
    await store.put(`${clusterIdOf(peers)}/identity`, Buffer.from('a'));
    await store.close();
    await expectRefusal(() => init({ ...bucket, backup }), 'an earlier cluster');
  });

  it('leaves nothing when it cannot write all files', async () => {
    machine.disk.setCapacity(machine.disk.usedBytes + 5000);
    await expectRefusal(init, 'bytes are free');
  });
});

describe('cluster grow', () => {
  let members: readonly number[];
  /** The settings of the running broker that differ from those of its directory. */
  let edits: Readonly<Record<string, string | null | undefined>>;
  beforeEach(() => {
    [members, edits] = [[1], {}];
  });
  const grow = (addresses = '10.0.0.2 10.0.0.3', options: Partial<GrowOptions> = {}) =>
    growCluster(
      addresses.split(' '),
      { dir: '/c', days: 365, check: true, certificates: true, ...options },
      machine.context as unknown as CliContext,
      {
        resolveHost: machine.resolve,
        async askBroker(_, { settings }) {
          const running = new Map<string, string | null>(reportedSettings(settings));
          for (const [name, value] of Object.entries(edits)) {
            if (value === undefined) running.delete(name);
            else running.set(name, value);
          }
          return { members, settings: running };
        },
      },
    );

  it('turns the files of one machine into those of three, in which no broker can found a cluster', async () => {
    await init({ ...bucket, dir: '/three' });
    await init(bucket, '10.0.0.1');
    expect(await settingsIn('/c/broker-1')).toMatchObject({
      'default.replication.factor': 1,
      'min.insync.replicas': 1,
    });
    const before = await filesIn('/c');
    await grow();
    for (const [id, join] of ['10.0.0.2:9093', '10.0.0.1:9093', '10.0.0.1:9093'].entries())
      expect(await settingsIn(`/c/broker-${id + 1}`)).toEqual({
        ...(await settingsIn(`/three/broker-${id + 1}`)),
        peers: undefined,
        join,
      });
    const after = await filesIn('/c');
    expect(Object.keys(after)).toEqual(Object.keys(await filesIn('/three')).map((path) => path.replace('three', 'c')));
    expect(Object.keys(before).filter((path) => before[path] !== after[path])).toEqual([
      '/c/admin.properties',
      '/c/broker-1/broker.json',
      '/c/prometheus/prometheus.yml',
    ]);
    expect(await read('/c/prometheus/prometheus.yml')).toBe(await read('/three/prometheus/prometheus.yml'));
    expect(await read('/c/admin.properties')).toContain('=10.0.0.1:9092,10.0.0.2:9092,10.0.0.3:9092\n');
    machine.addresses = ['10.0.0.3'];
    await install({}, '/c/broker-3');
    members = [1, 2, 3];
    await expectRefusal(grow, 'several machines');
  });

  it('completes an interrupted run, and listens on IPv6 where a name needs it', async () => {
    await init({}, '10.0.0.1');
    const single = await read('/c/broker-1/broker.json');
    await grow('10.0.0.2 six.test');
    const connection = await read('/c/admin.properties');
    await write('/c/broker-1/broker.json', single);
    await grow('10.0.0.2 six.test');
    expect(await read('/c/admin.properties')).toBe(connection);
    expect(await settingsIn('/c/broker-3')).toMatchObject({ listeners: 'SASL_SSL://[::]:9092' });
  });

  it.each([
    [{ 'log.retention.ms': '-1' }, 'log.retention.ms is -1 on the broker, and not set in the file'],
    [{ 'balance.enable': 'false' }, 'balance.enable is false on the broker, and true in the file'],
    [{ 'peer.tls': undefined }, 'peer.tls is not set on the broker'],
    [{ 'ssl.key.password': null }, 'ssl.key.password is set on the broker'],
  ])('refuses if the broker runs with %j', async (settings, message) => {
    await init({}, '10.0.0.1');
    edits = settings;
    await expectRefusal(grow, message);
    await grow(undefined, { check: false });
  });

  it("accepts other values for the broker's own machine, and a default that is spelled out", async () => {
    await init({}, '10.0.0.1');
    edits = {
      'data.dir': '/data',
      'ssl.keystore.location': '/a.pem',
      'admin.tls': 'false',
      'log.retention.bytes': '-1',
    };
    await grow();
  });

  it('corrects the address of a broker until it has joined', async () => {
    await init({}, '10.0.0.1');
    await grow('10.0.0.2 10.0.0.33');
    await expectRefusal(() => grow(undefined, { check: false }), 'omit --no-check');
    members = [1, 2];
    await expectRefusal(() => grow('10.0.0.22 10.0.0.3'), 'broker 2 has joined at 10.0.0.2');
    const second = await filesIn('/c/broker-2');
    await grow();
    expect(await filesIn('/c/broker-2')).toEqual(second);
    expect(Object.values(await filesIn('/c')).join()).not.toContain('10.0.0.33');
    expect(await read('/c/admin.properties')).toContain('=10.0.0.1:9092,10.0.0.2:9092,10.0.0.3:9092\n');
    machine.addresses = ['10.0.0.3'];
    await install({}, '/c/broker-3');
  });

  it.each([[['broker-1/broker.pem']], [['broker-1/broker.pem', 'authority.pem']]])(
    'issues no certificates if another CA has provided %j',
    async (paths) => {
      await init({ dir: '/company' });
      await init({}, '10.0.0.1');
      for (const path of [...paths, 'broker-1/authority.pem'])
        await write(`/c/${path}`, await read(`/company/${path}`));
      await expectRefusal(grow, '--no-certificates');
      await grow(undefined, { certificates: false });
      expect(String(machine.stdout.read())).toContain('broker-2/broker.pem    # for 10.0.0.2 and node-2');
      machine.addresses = ['10.0.0.2'];
      await expectRefusal(() => install({}, '/c/broker-2'), 'has no broker.pem');
      await write('/c/broker-2/broker.pem', await read('/company/broker-2/broker.pem'));
      await install({}, '/c/broker-2');
    },
  );

  it.each([
    ['10.0.0.1', '10.0.0.2', '2 or 4'],
    ['10.0.0.1', '10.0.0.1 10.0.0.2', 'given twice'],
    ['10.0.0.1', '10.0.0.2 one.test', 'are both'],
    [three, '10.0.0.2 10.0.0.3', 'several machines'],
  ])('refuses to add to %s the machines %s', async (present, added, message) => {
    await init({}, present);
    await expectRefusal(() => grow(added), message);
  });
});

describe('the unit', () => {
  const sandbox = async () => (await read(unitPath)).match(/^(?:ReadWritePaths|ProtectSystem)=.*/gm);
  const opening = (path: string) => [`ReadWritePaths="-${path}"`, 'ProtectSystem=strict'];

  it.each([
    ['/mnt/backup', ['/mnt/backup'], opening('/mnt')],
    ['/srv/shares/nfs/a/b', ['/srv/shares/nfs/a', '/srv/shares/nfs', '/srv/share'], opening('/srv/shares')],
    ['/var/backups/streambus', [], opening('/var/backups')],
    ['/mnt/backup', ['/mnt'], ['ProtectSystem=full']],
    ['/backup', ['/backup'], ['ProtectSystem=full']],
  ])('names no share for a backup in %s, with the mounts %j', async (path, mounts, expected) => {
    await init({ backup: `file:${path}` });
    await machine.disk.makeDirectory(path);
    machine.mounts.push(...mounts);
    await install();
    expect(await sandbox()).toEqual(expected);
    expect(await install()).toContain(`keep ${unitPath}`);
  });

  it('follows a link to the share, and opens all that a missing directory may become', async () => {
    await init({ backup: 'file:/srv/backup' });
    await install({ backupCheck: false });
    expect(await sandbox()).toEqual(['ProtectSystem=full']);
    await machine.disk.makeDirectory('/srv/backup');
    machine.facts.set('/srv/backup', { realPath: '/mnt/nfs/backup' });
    machine.mounts.push('/mnt/nfs');
    expect(await install()).not.toContain('your changes');
    expect(await sandbox()).toEqual(opening('/mnt'));
  });

  it.each([
    ['is dead', () => Promise.reject(new Error('ESTALE')), 'ESTALE'],
    ['hangs', () => new Promise<never>(() => {}), 'no response'],
  ])('is installed while the share %s, if the check is skipped', async (_, respond, message) => {
    await init({ backup: 'file:/mnt/backup' });
    await machine.disk.makeDirectory('/mnt/backup');
    machine.mounts.push('/mnt/backup');
    const inspect = machine.inspect.bind(machine);
    machine.inspect = (path) => (path === '/mnt/backup' ? respond() : inspect(path));
    const hurried = Object.assign(Object.create(clock), {
      setTimer: (ms: number, call: () => void) => clock.setTimer(ms / 100, call),
    });
    const run = (backupCheck: boolean) =>
      installMachine(
        '/c/broker-1',
        { backupCheck, start: true, service: true },
        { ...machine.context, clock: hurried },
      );
    await expectRefusal(() => run(true), message);
    await run(false);
    expect(await sandbox()).toEqual(opening('/mnt'));
  });

  /** Installs a broker, and returns its unit as it is now and as 0.4.0 wrote it. */
  async function installOld(): Promise<readonly [string, string]> {
    await init({ backup: 'file:/mnt/backup', set: ['processes=2'] });
    await machine.disk.makeDirectory('/mnt/backup');
    await install();
    const unit = await read(unitPath);
    const old = unit
      .replace('KillMode=mixed\n', '')
      .replace('DevicePolicy=closed', 'PrivateDevices=true')
      .replace('"-/mnt"', '"-/mnt/backup"');
    return [unit, old.replace('Environment=BROKER_MEMORY_GIB=4', 'MemoryMax=8G')];
  }

  it('of 0.4.0 is reported by doctor, and replaced without a change of drop-ins', async () => {
    const [unit, old] = await installOld();
    await write(unitPath, old);
    await write(`${unitPath}.d/override.conf`, '[Service]\nMemoryMax=16G\n');
    const dropIns = await filesIn(`${unitPath}.d`);
    expect(await checkService(machine.disk, '/deploy')).toMatchObject([{ status: 'warning' }]);
    expect(await install({}, '/etc/streambus')).toContain('when you restart it');
    expect([await read(unitPath), await read(`${unitPath}.old-1`)]).toEqual([unit, old]);
    expect(await filesIn(`${unitPath}.d`)).toEqual(dropIns);
    expect(await checkService(machine.disk, '/deploy')).toMatchObject([{ status: 'ok' }]);
  });

  it('loses no line that an operator has added or changed in it', async () => {
    const [, old] = await installOld();
    const edited = old
      .replace('MemoryMax=8G', 'MemoryMax=infinity\nReadWritePaths="-/audit"')
      .replace('#Environment=STREAMBUS_CONFIG', 'Environment=STREAMBUS_CONFIG')
      .replace(/^ExecStart=.*/m, 'ExecStart=/opt/wrapper \\\n--all')
      .replace('[Unit]', '[Unit]\nAfter=vault.service');
    for (let run = 0; run < 2; run++) {
      await write(unitPath, edited);
      await install({}, '/etc/streambus');
    }
    expect((await read(`${unitPath}.d/00-kept.conf`)).split('\n').slice(2, -1)).toEqual([
      '[Unit]',
      'After=vault.service',
      '[Service]',
      'ExecStart=',
      'ExecStart=/opt/wrapper  --all',
      'Environment=STREAMBUS_CONFIG_STRICT=0.5',
      'MemoryMax=infinity',
      'ReadWritePaths="-/audit"',
    ]);
    expect(await read(unitPath)).toContain('\n#Environment=BROKER_MEMORY_GIB');
    const repeated = await install({}, '/etc/streambus');
    expect(repeated).toContain(`keep ${unitPath}\n  keep the ExecStart of ${unitPath}.d/00-kept.conf`);
  });

  it('does not keep the memory limit of 0.4.0 if processes is raised during the upgrade', async () => {
    const [unit, old] = await installOld();
    await write(unitPath, old.replace('/usr/bin/node', '/opt/node'));
    await writeData(1);
    await machine.disk.makeDirectory('/var/lib/streambus/process-2');
    const settings = { ...(await settingsIn('/etc/streambus')), processes: 4 };
    await write('/etc/streambus/broker.json', JSON.stringify(settings));
    const plan = await install({}, '/etc/streambus');
    expect(plan).toContain('runs /usr/bin/node /usr/lib/streambus.js instead of /opt/node /usr/lib/streambus.js');
    expect([await read(unitPath), await machine.disk.stat(`${unitPath}.d`)]).toEqual([unit, undefined]);
  });
});

describe('cluster install', () => {
  it('installs private files, runs doctor as the user before the start, and repeats without a change', async () => {
    await init(bucket);
    const before = await filesIn();
    const [plan] = (await install({ dryRun: true })).split('\n\n');
    expect([await filesIn(), machine.changes]).toEqual([before, []]);
    expect(await install()).toContain(plan);
    for (const name of ['broker.pem', 'broker.json', 'admin.password', 'aws-credentials']) {
      expect(await read(`/etc/streambus/${name}`)).toBe(await read(`/c/broker-1/${name}`));
      expect(machine.facts.get(`/etc/streambus/${name}`)).toEqual({ uid: 0, gid: 900, mode: 0o640 });
    }
    expect(machine.facts.get('/var/lib/streambus')).toEqual({ uid: 901, gid: 900, mode: 0o750 });
    expect(await read(unitPath)).toContain(
      'ExecStart="/usr/bin/node" "/usr/lib/streambus.js" start --config /etc/streambus\nEnvironment=AWS_SHARED_',
    );
    expect(machine.changes.splice(0).join('\n')).toMatch(/^901: .* doctor .*start streambus$/ms);
    await install();
    expect(machine.changes.filter((line) => !/doctor|daemon-reload|enable/.test(line))).toEqual([]);
  });

  it('reloads systemd at most once, and only after a change, because a share that hangs delays each reload', async () => {
    await init(bucket);
    const reloads = async () => {
      await install();
      return machine.changes.splice(0).filter((line) => /daemon-reload|enable (?!--no-reload)/.test(line)).length;
    };
    expect([await reloads(), await reloads()]).toEqual([1, 0]);
    machine.needsReload = true;
    expect(await reloads()).toBe(1);
  });

  it('completes a run that failed at any kind of step', async () => {
    const state = async () => [
      await Promise.all(Object.keys(await filesIn()).map((path) => machine.inspect(path))),
      machine.isActive,
    ];
    await init();
    await install();
    const expected = await state();
    for (const failing of machine.changes.filter(
      (line) => !/broker\.pem|admin\.password|chown .*installing/.test(line),
    )) {
      await reset();
      await init();
      machine.fails = (line) => line === failing;
      await expect(install()).rejects.toThrow('run the command again');
      expect(machine.isActive).toBe(false);
      machine.fails = () => false;
      await install();
      expect(await state()).toEqual(expected);
    }
  });

  it.each<[string, () => unknown]>([
    ['needs root', () => Object.assign(machine, { isRoot: false })],
    ['--no-service', () => machine.disk.remove('/run/systemd')],
    ['install broker-2 here', () => Object.assign(machine, { addresses: ['10.0.0.2'] })],
    ['this machine has 10.9.9.9', () => Object.assign(machine, { addresses: ['127.0.0.1', '10.9.9.9'] })],
    ['key of the CA', () => write('/c/broker-1/authority.key', 'a')],
    ['has no admin.password', () => machine.disk.remove('/c/broker-1/admin.password')],
    ['is empty', () => write('/c/broker-1/admin.password', '')],
    [
      'not a certificate of broker 1',
      async () => write('/c/broker-1/broker.pem', await read('/c/broker-2/broker.pem')),
    ],
    ['not for 10.0.0.1', () => certs('add --broker 1=10.9.9.9 --replace')],
    ['set up in another way', () => write('/etc/streambus/server.properties', 'node.id=1')],
    ['not written by this command', () => write(unitPath, '[Unit]')],
    ['running with other settings', () => Object.assign(machine, { isActive: true })],
    ['this is the directory of broker 1', () => writeData(2)],
    ['--use-data', () => writeData(1)],
    ["not a broker's data", () => write('/var/lib/streambus/photo', 'a')],
    ['is in /home', () => Object.assign(machine, { script: '/home/ann/streambus.js' })],
    ['is in /root', () => machine.facts.set('/usr/bin/node', { realPath: '/root/.nvm/node' })],
    [
      'fails for an unprivileged user',
      () => Object.assign(machine, { fails: (line: string) => line.startsWith('65534') }),
    ],
  ])('changes nothing: %s', async (message, prepare) => {
    await init();
    await prepare();
    await expectRefusal(install, message);
  });

  it('refuses the files of another broker or cluster, also with --replace', async () => {
    await init();
    await init({ dir: '/other' });
    await install();
    const replace = ['broker.pem', 'broker.json', 'authority.pem'];
    await expectRefusal(() => install({ replace }, '/c/broker-2'), 'this machine has broker 1');
    await expectRefusal(() => install({ replace }, '/other/broker-1'), 'their CAs differ');
    await write('/c/broker-1/broker.pem', await read('/other/broker-1/broker.pem'));
    await expectRefusal(() => install({ replace }), 'has not issued it');
  });

  it('installs renewed certificates only when told to, and saves the old key', async () => {
    await init();
    await install();
    const old = await read('/c/broker-1/broker.pem');
    await certs('renew --authority');
    expect(await read('/c/prometheus/authority.pem')).toBe(await read('/c/authority.pem'));
    expect(await install()).toContain('not installed without --replace broker.pem');
    expect(await read('/etc/streambus/broker.pem')).toBe(old);
    await install({ replace: ['broker.pem', 'authority.pem'] });
    expect(await read('/etc/streambus/broker.pem')).toBe(await read('/c/broker-1/broker.pem'));
    expect(await read('/etc/streambus/broker.pem.old-1')).toBe(old);
  });

  it('lets a replacement join, and never gives it peers again', async () => {
    await init();
    await expectRefusal(() => install({ join: '10.0.0.1' }), 'another broker');
    await install({ join: '10.0.0.2' });
    await write(
      '/c/broker-1/broker.json',
      JSON.stringify({ ...(await settingsIn('/c/broker-1')), 'broker.rack': 'a' }),
    );
    expect(await install({ replace: ['broker.json'] })).toContain('when you restart it');
    const { peers, join, 'broker.rack': rack } = await settingsIn('/etc/streambus');
    expect([peers, join, rack]).toEqual([undefined, '10.0.0.2:9093', 'a']);
  });

  it('installs a broker of "certs add", which has the secrets of the others', async () => {
    await init(bucket);
    await certs('add --broker 4=10.0.0.4');
    machine.addresses = ['10.0.0.4'];
    await install({}, '/c/broker-4');
    expect(await read('/etc/streambus/aws-credentials')).toContain(key);
  });

  it('installs a broker of "certs create" on data that was moved here, without systemd', async () => {
    await certs('create --broker 1=10.0.0.1');
    await write('/var/lib/streambus/streambus-data/broker.json', '{"clusterId":"old","nodeId":1}');
    await machine.disk.remove('/run/systemd');
    const data = await filesIn('/var');
    expect(await install({ service: false, useData: true })).toContain('/usr/bin/node /usr/lib/streambus.js start');
    expect(await filesIn('/var')).toEqual(data);
    expect(machine.changes.join()).not.toContain('systemctl');
  });

  it('recognizes a machine behind NAT by its second address, or by an option', async () => {
    await init({}, '203.0.113.1,10.0.0.1 203.0.113.2 203.0.113.3');
    expect(await install({ dryRun: true })).toContain('Plan for broker 1');
    await expectRefusal(() => install({}, '/c/broker-2'), '--behind-nat');
    expect(await install({ behindNat: true, start: false }, '/c/broker-2')).toContain('is installed');
    expect(machine.isActive).toBe(false);
  });

  it("opens the sandbox for its directories, takes the user id of the share, and the system's Node", async () => {
    await init({ backup: 'file:/mnt/backup', dataDir: '/data/a b', set: ['processes=2'] });
    await expectRefusal(install, '/mnt/backup does not exist');
    await write('/mnt/backup/other', 'a');
    await expectRefusal(install, 'belongs to the user id 0');
    machine.facts.set('/mnt/backup', { uid: 777 });
    machine.nodePath = '/root/.nvm/node';
    await write(machine.nodePath, 'node');
    await install();
    expect(machine.changes).toContain('777: test -w /mnt/backup');
    const unit = await read(unitPath);
    for (const line of [
      'RequiresMountsFor="/data/a b"',
      'ReadWritePaths="/data/a b"',
      'ReadWritePaths="-/mnt"',
      'ProtectSystem=strict',
      'ExecStart="/usr/bin/node"',
    ])
      expect(unit).toContain(`\n${line}`);
  });

  it('says that a broker is running only once it is ready, and fails if its peers refuse it', async () => {
    await init();
    const installWith = async (isReady: () => Promise<boolean>): Promise<string> => {
      let nowMs = 0;
      const hurried = Object.assign(Object.create(clock), { monotonicMs: () => (nowMs += 3000) });
      const options = { backupCheck: true, start: true, service: true };
      await installMachine('/c/broker-1', options, { ...machine.context, clock: hurried, isReady });
      return String(machine.stdout.read());
    };
    expect(await installWith(async () => false)).toContain('Broker 1 has started, but is not ready yet');
    const responses = [false, true];
    expect(await installWith(async () => responses.shift() === true)).toContain('Broker 1 is running');
    const refused = async (): Promise<boolean> => {
      machine.isActive = false;
      return false;
    };
    await expect(installWith(refused)).rejects.toThrow('the broker has exited');
  });

  it('fails if the broker exits at its start', async () => {
    await init();
    machine.fails = (line) => line.includes('is-active');
    await expect(install()).rejects.toThrow('the broker has exited');
  });
});

describe("a company's CA", () => {
  const validity = { notBefore: new Date(Date.now() - 1e8), notAfter: new Date(Date.now() + 1e11) };
  const root = createCa({ name: 'root', validity });
  const issuing = root.createIntermediate({ name: 'issuing', validity });
  const sibling = root.createIntermediate({ name: 'sibling', validity });
  const replace = ['broker.pem', 'authority.pem'];

  /** Returns the key, the certificate, and that of the issuing CA. */
  function issue(name = 'node-1', roles: CertificateRole[] = ['client', 'server'], host = '10.0.0.1'): string[] {
    const { privateKey, certificate } = issuing.issue({ subject: name, names: [name, host], roles, validity });
    return [privateKey, certificate.replace(issuing.certificate, ''), issuing.certificate];
  }

  async function use(parts: readonly (string | undefined)[], ...trusted: CertificateAuthority[]): Promise<void> {
    await write('/c/broker-1/broker.pem', parts.join(''));
    await write('/c/broker-1/authority.pem', trusted.map(({ certificate }) => certificate).join(''));
  }

  it.each(['node-1', 'streambus-broker'])(
    'installs a certificate of %s with any chain that a broker uses',
    async (name) => {
      await init();
      const [secret, own, intermediate] = issue(name);
      const chains = [
        [own, intermediate],
        [intermediate, own],
        [own, intermediate, root.certificate],
      ];
      for (const chain of [[own], ...chains]) {
        for (const trusted of chain.length > 1 ? [issuing, root] : [issuing]) {
          await use([secret, ...chain], trusted);
          expect(await install({ dryRun: true })).toContain('Plan for broker 1');
        }
        await use([secret, ...chain], sibling);
        await expectRefusal(install, 'has not issued it');
      }
      await use([secret, own], root);
      await expectRefusal(install, 'lacks an intermediate certificate');
    },
  );

  it('moves an installed broker to it, and between its root and its intermediate CA', async () => {
    await init();
    await install();
    const first = await read('/c/authority.pem');
    await use(issue(), root);
    await expectRefusal(() => install({ replace }), 'first install an authority.pem with both');
    await write('/c/broker-1/authority.pem', first + root.certificate);
    expect(await install({ replace })).toContain('from another CA, "CN=issuing". Every other broker');
    for (const trusted of [root, issuing, root]) {
      await use(issue(), trusted);
      expect(await install({ replace })).not.toContain('another CA');
      expect(await read('/etc/streambus/authority.pem')).toBe(trusted.certificate);
    }
    await use(issue(), sibling);
    await expectRefusal(() => install({ replace }), 'their CAs differ');
  });

  it.each([
    ['both serverAuth and clientAuth', issue('node-1', ['server'])],
    ['both serverAuth and clientAuth', issue('node-1', ['client'])],
    ['node-1 or streambus-broker', issue('broker.test')],
    ['node-1 or streambus-broker', issue('NODE-1')],
  ])('does not install a certificate with which the broker cannot start: %s', async (message, parts) => {
    await init();
    await use(issue(), root);
    await install();
    await use(parts, root);
    await expectRefusal(() => install({ replace }), message);
  });

  it('replaces its certificates only when told to', async () => {
    await init();
    await use(issue(), root);
    const company = await filesIn('/c/broker-1');
    for (const line of ['renew', 'renew --authority', 'renew broker-1', 'add --broker 1=10.0.0.9 --replace'])
      await expectRefusal(() => certs(line), 'the certificate of broker-1 is from "CN=issuing"');
    await certs('renew broker-2 --authority');
    expect(await filesIn('/c/broker-1')).toEqual(company);
    await certs('renew --ignore-other-ca');
    expect(await read('/c/broker-1/authority.pem')).toBe(await read('/c/authority.pem'));
    expect(await install()).toContain('Broker 1');
  });

  it('keeps it in a truststore, and still replaces an earlier CA of "certs create"', async () => {
    await init();
    await init({ dir: '/next' });
    await write('/c/broker-1/authority.pem', (await read('/c/authority.pem')) + root.certificate);
    for (const name of ['authority.pem', 'authority.key']) await write(`/c/${name}`, await read(`/next/${name}`));
    for (const line of ['renew', 'renew --authority', 'add --broker 1=10.0.0.1 --replace']) {
      await certs(line);
      expect(await read('/c/broker-1/authority.pem')).toBe((await read('/c/authority.pem')) + root.certificate);
      expect(await install({ dryRun: true })).toContain('Plan for broker 1');
    }
  });

  it('adds a broker without a certificate, and without the key of a CA', async () => {
    await init(bucket);
    await use(issue(), root);
    await expectRefusal(() => certs('add --broker 4=10.0.0.4'), '--no-certificates');
    await certs('add --broker 5=10.0.0.5 --ignore-other-ca');
    await machine.disk.remove('/c/authority.key');
    await certs('add --broker 4=10.0.0.4 --no-certificates');
    machine.addresses = ['10.0.0.4'];
    await expectRefusal(() => install({}, '/c/broker-4'), 'has no broker.pem');
    await write('/c/broker-4/broker.pem', issue('node-4', undefined, '10.0.0.4').join(''));
    await install({}, '/c/broker-4');
    expect(await read('/etc/streambus/authority.pem')).toBe(root.certificate);
  });
});
