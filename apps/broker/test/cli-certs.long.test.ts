import { execFileSync, spawnSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Ended, makeDirectory, runCli } from './cli-process.ts';

const hasOpenssl = spawnSync('openssl', ['version']).status === 0;

interface Listed {
  readonly certificates: readonly {
    readonly name: string;
    readonly hosts: readonly string[];
    readonly daysLeft: number;
  }[];
}

function certs(parent: string, ...args: readonly string[]): Promise<Ended> {
  return runCli(['certs', ...args, '--dir', join(parent, 'streambus-certs')]);
}

/** The content of every file, and its mode. */
function filesIn(directory: string): ReadonlyMap<string, { readonly text: string; readonly mode: number }> {
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => statSync(join(directory, name)).isFile()).sort();
  return new Map(
    files.map((name) => {
      const path = join(directory, name);
      return [name, { text: readFileSync(path, 'utf8'), mode: statSync(path).mode & 0o777 }];
    }),
  );
}

describe('streambus certs', () => {
  it('creates an authority and certificates, whose keys only their owner can read', async () => {
    using directory = makeDirectory();
    const created = await certs(
      directory.path,
      ...['create', '--broker', '1=broker-1.example,10.0.0.1', '--broker', '2=::1', '--client', 'billing', '--json'],
    );
    expect([created.code, created.stderr]).toEqual([0, '']);
    const { certificates } = JSON.parse(created.stdout) as Listed;
    expect(certificates.map(({ name, hosts, daysLeft }) => [name, hosts.join(), daysLeft])).toEqual([
      ['authority', '', 3650],
      ['admin', '', 365],
      ['billing', '', 365],
      ['broker-1', 'broker-1.example,10.0.0.1,localhost,127.0.0.1,::1,node-1', 365],
      ['broker-2', '::1,localhost,127.0.0.1,node-2', 365],
    ]);
    const files = filesIn(join(directory.path, 'streambus-certs'));
    expect(files.size).toBe(14);
    for (const { text, mode } of files.values()) expect(mode).toBe(text.includes('PRIVATE KEY') ? 0o600 : 0o644);
    const broker = files.get('broker-1/broker.pem')?.text ?? '';
    expect(new X509Certificate(broker).checkPrivateKey(createPrivateKey(broker))).toBe(true);
  });

  it('writes settings for each broker, and for those that join later', async () => {
    using directory = makeDirectory();
    const settingsOf = async (id: number): Promise<Readonly<Record<string, string>>> => {
      const file = join(directory.path, `streambus-certs/broker-${id}/broker.json`);
      const { stdout, stderr } = await runCli(['config', '--json', '--config', file]);
      expect(stderr).toBe('');
      const entries = Object.entries<{ readonly value: string }>(JSON.parse(stdout));
      return Object.fromEntries(entries.map(([key, { value }]) => [key, value]));
    };
    await certs(
      directory.path,
      'create',
      '--broker',
      '1=one.example',
      '--broker',
      '2=::1',
      '--broker',
      '3=one.example',
    );
    const peers = '1@one.example:19092,2@[::1]:9093,3@one.example:19093';
    expect(await settingsOf(1)).toMatchObject({ peers, listeners: 'SSL://0.0.0.0:9092', 'min.insync.replicas': '2' });
    expect(await settingsOf(2)).toMatchObject({ peers, listeners: 'SSL://[::1]:9092', 'admin.listen': '[::1]:9644' });
    expect(await settingsOf(3)).toMatchObject({
      peers,
      'advertised.listeners': 'SSL://one.example:9093',
      'admin.listen': '0.0.0.0:9645',
      'ssl.keystore.location': join(directory.path, 'streambus-certs/broker-3/broker.pem'),
    });
    expect((await certs(directory.path, 'add', '--broker', '4=four.example', '--client', 'billing')).code).toBe(0);
    expect(await settingsOf(4)).toMatchObject({ join: 'one.example:19092', peers: 'none', 'peer.tls': 'required' });
    const properties = readFileSync(join(directory.path, 'streambus-certs/billing/client.properties'), 'utf8');
    expect(properties).toContain('bootstrap.servers=one.example:9092,[::1]:9092,one.example:9093,four.example:9092\n');
  });

  it('gives an added broker the settings and listeners of the first one', async () => {
    using directory = makeDirectory();
    await certs(directory.path, 'create', '--broker', '1=one.example', '--broker', '2=two.example');
    const fileOf = (id: number): string => join(directory.path, `streambus-certs/broker-${id}/broker.json`);
    const read = (id: number): object => JSON.parse(readFileSync(fileOf(id), 'utf8'));
    const shared = {
      'backup.location': 's3://bucket',
      listeners: 'SASL_SSL://0.0.0.0:9092,PLAINTEXT://127.0.0.1:9095',
    };
    const advertised = (host: string) => ({
      'advertised.listeners': `SASL_SSL://${host}:9092,PLAINTEXT://127.0.0.1:9095`,
    });
    const { peers: _, ...first } = { peers: '', ...read(1), ...shared, ...advertised('one.example') };
    writeFileSync(fileOf(1), JSON.stringify({ ...read(1), ...first, 'broker.rack': 'a' }));
    await certs(directory.path, 'add', '--broker', '4=four.example');
    const own = { 'node.id': 4, 'peer.advertise': 'four.example:9093', join: 'one.example:9093' };
    expect(read(4)).toEqual({ ...first, ...advertised('four.example'), ...own });
  });

  it('gives a broker on another machine the ports and the data directory that the first one was given', async () => {
    using directory = makeDirectory();
    await certs(directory.path, 'create', '--broker', '1=one.example');
    const fileOf = (id: number): string => join(directory.path, `streambus-certs/broker-${id}/broker.json`);
    const read = (id: number): object => JSON.parse(readFileSync(fileOf(id), 'utf8'));
    const chosen = { 'peer.listen': '0.0.0.0:7001', 'admin.listen': '0.0.0.0:7002', 'data.dir': '/srv/bus' };
    writeFileSync(fileOf(1), JSON.stringify({ ...read(1), ...chosen, 'peer.advertise': 'one.example:7001' }));
    await certs(directory.path, 'add', '--broker', '2=two.example', '--broker', '3=one.example');
    expect(read(2)).toMatchObject({ ...chosen, 'peer.advertise': 'two.example:7001', join: 'one.example:7001' });
    expect(read(3)).toMatchObject({ 'peer.listen': '0.0.0.0:19093', 'admin.listen': '0.0.0.0:9645' });
    expect(read(3)).not.toHaveProperty(['data.dir']);
  });

  it('overwrites nothing unless asked, and adds what is new', async () => {
    using directory = makeDirectory();
    const path = join(directory.path, 'streambus-certs');
    await certs(directory.path, 'create', '--broker', '1=a');
    const before = filesIn(path);
    for (const args of [['create'], ['add', '--client', 'new', '--broker', '1=b']]) {
      const { code, stderr } = await certs(directory.path, ...args);
      expect([code, stderr]).toEqual([
        1,
        expect.stringMatching(
          /(authority\.pem exists; nothing was changed\. .* --dir .*|broker\.pem exists; nothing was changed)\n$/,
        ),
      ]);
    }
    expect(filesIn(path)).toEqual(before);
    expect((await certs(directory.path, 'add', '--client', 'new', '--broker', '2=b')).code).toBe(0);
    for (const [name, file] of before) expect(filesIn(path).get(name)).toEqual(file);
    const replaced = await certs(directory.path, 'add', '--broker', '1=b', '--replace', '--json');
    const { certificates } = JSON.parse(replaced.stdout) as Listed;
    expect(certificates.find(({ name }) => name === 'broker-1')?.hosts).toContain('b');
  });

  it('renews certificates with new keys and the same names, and the authority with its key', async () => {
    using directory = makeDirectory();
    const path = join(directory.path, 'streambus-certs');
    await certs(directory.path, 'create', '--broker', '1=a', '--client', 'billing', '--days', '3');
    const before = filesIn(path);
    const { stdout } = await certs(directory.path, 'renew', '--json', '--days', '9999', 'broker-1');
    const { certificates } = JSON.parse(stdout) as Listed;
    // No certificate outlasts its authority.
    expect(certificates.map(({ name, daysLeft }) => [name, daysLeft])).toEqual([
      ['authority', 3650],
      ['admin', 3],
      ['billing', 3],
      ['broker-1', 3650],
    ]);
    const after = filesIn(path);
    const changed = [...after.keys()].filter((name) => after.get(name)?.text !== before.get(name)?.text);
    expect(changed).toEqual(['broker-1/broker.pem']);
    expect(after.get('broker-1/broker.pem')?.mode).toBe(0o600);
    await certs(directory.path, 'renew', '--authority');
    const renewed = filesIn(path);
    expect(renewed.get('authority.key')).toEqual(before.get('authority.key'));
    const own = new X509Certificate(renewed.get('billing/authority.pem')?.text ?? '');
    for (const files of [before, after, renewed]) {
      const certificate = new X509Certificate(files.get('broker-1/broker.pem')?.text ?? '');
      expect([certificate.checkIssued(own), certificate.verify(own.publicKey)]).toEqual([true, true]);
      expect(certificate.subjectAltName).toContain('DNS:a,');
    }
  });

  it('says what is missing or wrong', async () => {
    using directory = makeDirectory();
    const run = async (...args: readonly string[]) => {
      const { code, stderr } = await certs(directory.path, ...args);
      return `${code} ${stderr}`;
    };
    expect(await runCli(['certs', 'list'], { cwd: directory.path })).toMatchObject({
      code: 1,
      stderr:
        'streambus: ./streambus-certs/authority.pem does not exist; "streambus certs create" creates it, and --dir names another directory\n',
    });
    expect(await run('create', '--broker', 'a=b')).toContain('2 streambus: --broker is "a=b"; allowed: ID=HOST');
    expect(await run('create', '--broker', '1=a b')).toContain('2 streambus: --broker is "1=a b"; allowed: ID=HOST');
    expect(await run('create', '--client', '../x')).toContain('2 streambus: --client is "../x"; allowed: 1 to 64');
    expect(await run('create', '--client', 'x', '--client', 'x')).toBe('2 streambus: x is given twice\n');
    await certs(directory.path, 'create', '--client', 'x');
    expect(await run('renew', 'y')).toBe(
      `2 streambus: ${directory.path}/streambus-certs has no certificate of y; allowed: x\n`,
    );
    renameSync(join(directory.path, 'streambus-certs/authority.key'), join(directory.path, 'kept'));
    expect(await run('add', '--client', 'y')).toContain('put the CA key there');
  });
});

describe('the certificates are accepted by', () => {
  it.skipIf(!hasOpenssl)('OpenSSL, with its strict checks (needs openssl)', async () => {
    using directory = makeDirectory();
    await certs(directory.path, 'create', '--broker', '1=broker-1.example,10.0.0.1', '--client', 'billing');
    const verify = (file: string, ...args: readonly string[]) =>
      execFileSync('openssl', ['verify', '-x509_strict', '-CAfile', 'authority.pem', ...args, file], {
        cwd: join(directory.path, 'streambus-certs'),
        encoding: 'utf8',
      });
    const asBroker = ['-purpose', 'sslserver', '-verify_hostname', 'broker-1.example'];
    expect(verify('broker-1/broker.pem', ...asBroker)).toBe('broker-1/broker.pem: OK\n');
    expect(verify('broker-1/broker.pem', '-verify_ip', '10.0.0.1')).toBe('broker-1/broker.pem: OK\n');
    expect(verify('billing/client.pem', '-purpose', 'sslclient')).toBe('billing/client.pem: OK\n');
  });
});
