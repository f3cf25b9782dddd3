import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { binary, freePort, makeDirectory, runCli, startCli } from './cli-process.ts';

interface Report {
  readonly problems: number;
  readonly findings: readonly { readonly check: string; readonly status: string; readonly message: string }[];
}

async function examine(args: readonly string[]): Promise<Report & { readonly code: number | null }> {
  const { code, stdout } = await runCli(['doctor', '--admin-listen', 'none', '--json', ...args]);
  return { code, ...JSON.parse(stdout) };
}

async function examineWithFewFiles(args: readonly string[]): Promise<string> {
  const command = ['-c', 'ulimit -n 3000; exec "$0" "$@"', process.execPath, binary, 'doctor', ...args];
  return (await promisify(execFile)('sh', command)).stdout;
}

function of(report: Report, check: string): readonly string[] {
  return report.findings.filter((each) => each.check === check).map(({ status, message }) => `${status}: ${message}`);
}

it('checks a machine before the first start, and leaves nothing there', async () => {
  using directory = makeDirectory();
  const data = join(directory.path, 'new/data');
  const report = await examine(['--data-dir', data, '--kafka-listen', `127.0.0.1:${await freePort()}`]);
  expect([report.code, report.problems]).toEqual([0, 0]);
  const checks = new Set(report.findings.map(({ check }) => check));
  for (const check of ['configuration', 'data folder', 'disk space', 'disk speed', 'memory', 'clock', 'ports']) {
    expect(checks).toContain(check);
  }
  expect(readdirSync(directory.path)).toEqual([]);
});

it('finds in the settings of Apache Kafka what "start" refuses or does not use', async () => {
  using directory = makeDirectory();
  const settings = join(directory.path, 'server.properties');
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${await freePort()}`;
  writeFileSync(settings, `node.id=1\nlog.dirs=${directory.path}\nacme.plugin.option=1\n${listeners}\n`);
  writeFileSync(join(directory.path, 'meta.properties'), 'version=1\n');
  const { code, stdout, stderr } = await runCli(['doctor', '--admin-listen', 'none', '--json', '--config', settings]);
  expect(code).toBe(1);
  expect(of(JSON.parse(stdout), 'data folder')).toEqual([
    expect.stringMatching(
      /^problem: .* has data of Apache Kafka that StreamBus cannot read; allowed: another directory/,
    ),
  ]);
  expect(stderr).toMatch(/not used.*acme\.plugin\.option/s);

  writeFileSync(settings, 'mesage.max.bytes=2000000\n');
  const warned = await runCli(['doctor', '--json', '--config', settings]);
  expect(warned.stderr).toMatch(/mesage\.max\.bytes.*message\.max\.bytes/s);
  const misspelled = await runCli(['doctor', '--json', '--config', settings, '--config-strict', 'true']);
  expect(of(JSON.parse(misspelled.stdout), 'configuration')).toEqual([
    expect.stringMatching(/^problem: .*mesage\.max\.bytes.*message\.max\.bytes/s),
  ]);
});

it('checks a broker that runs, and compares its clock', async () => {
  using directory = makeDirectory();
  const port = await freePort();
  const options = ['--data-dir', directory.path, '--kafka-listen', `127.0.0.1:${port}`];
  await using broker = startCli(['start', '--admin-listen', 'none', '--log-level', 'warn', ...options]);
  await broker.line(/^streambus ready/);
  // The broker fills its reserve in the background.
  const listFiles = () => readdirSync(directory.path).filter((name) => !name.startsWith('reserve'));
  const before = listFiles();
  const report = await examine(options);
  expect(report.code).toBe(0);
  expect(of(report, 'ports')).toEqual([expect.stringMatching(/^ok: .* which runs with this data directory$/)]);
  expect(of(report, 'clock')).toEqual([expect.stringMatching(/^ok: .*; this broker is the controller/)]);
  // From another machine, on which no broker runs.
  const other = ['--data-dir', join(directory.path, '../none'), '--bootstrap', `127.0.0.1:${port}`];
  const clock = /^ok: \d+ ms (ahead of|behind) the controller, broker 1$/;
  expect(of(await examine(other), 'clock')).toEqual([expect.stringMatching(clock)]);
  expect(listFiles()).toEqual(before);
  // The limits are those of the broker, and not of this process.
  const text = await examineWithFewFiles(['--admin-listen', 'none', ...options]);
  expect(text.includes('up to 3000')).toBe(process.platform !== 'linux');
  broker.process.kill('SIGTERM');
  expect(await broker.ended).toMatchObject({ code: 0, stderr: '' });
});

it('names the process that has the port, and ends with 1', async () => {
  using directory = makeDirectory();
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { readonly port: number };
  const args = ['--data-dir', directory.path, '--kafka-listen', `127.0.0.1:${port}`, '--admin-listen', 'none'];
  const { code, stdout, stderr } = await runCli(['doctor', ...args]);
  server.close();
  expect([code, stderr]).toEqual([1, 'streambus: found a problem\n']);
  expect(stdout).toMatch(/^PROBLEM {2}ports .*already listens.*-> stop that process, or choose another port/ms);
  // A pipe has no columns, and a terminal usually 80.
  expect(stdout.split('\n').filter((line) => line.length > 80 && !line.includes(directory.path))).toEqual([]);
});

it('reports each mistake in the configuration', async () => {
  const report = await examine(['--set', 'listeners=PLAINTEXT://0.0.0.0:9092', '--set', 'node.id=1']);
  expect(report.code).toBe(1);
  expect(of(report, 'configuration').length).toBeGreaterThan(1);
  expect(of(report, 'configuration').join()).toContain('advertised.listeners=');
});

it('reads certificates: names, expiry, and whether the key fits', async () => {
  using directory = makeDirectory();
  const dir = join(directory.path, 'certs');
  await runCli(['certs', 'create', '--broker', '1=127.0.0.1', '--broker', '2=127.0.0.2', '--days', '5', '--dir', dir]);
  const config = join(dir, 'broker-1/broker.json');
  const data = ['--config', config, '--data-dir', join(directory.path, 'data'), '--set', 'admin.tls=false'];
  const found = async (...more: readonly string[]): Promise<string> =>
    of(await examine([...data, ...more]), 'certificates').join('\n');
  expect(await found()).toMatch(/^warning: listener SSL: the certificate expires on \d{4}-\d\d-\d\d$/m);
  const other = ['--set', 'advertised.listeners=SSL://127.0.0.9:9092'];
  expect(await found(...other)).toContain('problem: listener SSL: the certificate is not for 127.0.0.9');
  const [one = '', two = ''] = [1, 2].map((id) => readFileSync(join(dir, `broker-${id}/broker.pem`), 'utf8'));
  const part = (text: string, name: string): string =>
    new RegExp(`-----BEGIN ${name}-----.*?-----END ${name}-----\n`, 's').exec(text)?.[0] ?? '';
  writeFileSync(join(dir, 'broker-1/broker.pem'), part(one, '[A-Z ]*PRIVATE KEY') + part(two, 'CERTIFICATE'));
  expect(await found()).toMatch(/^problem: listener SSL: .*key/m);
  expect(existsSync(join(directory.path, 'data'))).toBe(false);
});

it('knows the limit of open files', async () => {
  using directory = makeDirectory();
  const args = [
    '--data-dir',
    directory.path,
    '--admin-listen',
    'none',
    '--kafka-listen',
    `127.0.0.1:${await freePort()}`,
  ];
  expect(await examineWithFewFiles(args)).toMatch(/WARNING {2}open files +up to 3000, and max\.connections/);
});

it('does not disturb a running broker whose clients need certificates', async () => {
  using directory = makeDirectory();
  const dir = join(directory.path, 'certs');
  await runCli(['certs', 'create', '--broker', '1=127.0.0.1', '--dir', dir]);
  const port = await freePort();
  const file = join(dir, 'broker-1/own.json');
  const tls = { 'ssl.keystore.location': 'broker.pem', 'ssl.truststore.location': 'authority.pem' };
  const access = { 'ssl.client.auth': 'required', 'super.users': 'User:CN=admin' };
  writeFileSync(file, JSON.stringify({ ...tls, ...access, listeners: `SSL://127.0.0.1:${port}` }));
  const settings = ['--config', file, '--data-dir', join(directory.path, 'data'), '--log-level', 'warn'];
  await using broker = startCli(['start', '--admin-listen', 'none', ...settings]);
  await broker.line(/^streambus ready/);
  expect(of(await examine(settings), 'clock')).toEqual([expect.stringMatching(/^skipped: .*--bootstrap HOST:PORT/)]);
  const client = ['--command-config', join(dir, 'admin/client.properties'), '--bootstrap', `127.0.0.1:${port}`];
  expect(of(await examine([...settings, ...client]), 'clock')).toEqual([
    expect.stringMatching(/^ok: .* this broker is the controller/),
  ]);
  broker.process.kill('SIGTERM');
  expect(await broker.ended).toMatchObject({ code: 0, stderr: '' });
});
