import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CertificateRole, createCa } from '@streambus/certificates';
import { runCommand, useDirectory } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { dayMs, type ShiftableBroker, startShiftable, startThree } from './outlook-cluster.ts';
import { waitOptions } from './wait-options.ts';

const directory = useDirectory();

function validFor(days: number) {
  return { notBefore: new Date(Date.now() - 400 * dayMs), notAfter: new Date(Date.now() + days * dayMs) };
}

function write(name: string, text: string): string {
  writeFileSync(join(directory, name), text, { mode: 0o600 });
  return join(directory, name);
}

function createIssuer(name: string, caDays: number) {
  const ca = createCa({ name, validity: validFor(caDays) });
  return {
    caFile: write(`${name}.pem`, ca.certificate),
    issue(subject: string, days: number, roles: CertificateRole[] = ['client', 'server']): string {
      const names = [subject, '127.0.0.1'];
      const issued = ca.issue({ subject, names, roles, validity: validFor(days) });
      return write(`${name}-${subject}.pem`, issued.privateKey + issued.certificate);
    },
  };
}

/** The findings of `doctor` about a cluster. Those about this machine vary. */
async function doctor({ bootstrap }: ShiftableBroker, ...args: readonly string[]) {
  const { stdout } = await runCommand(['doctor', '--json', '--storage', 'memory', '--bootstrap', bootstrap, ...args]);
  const findings: readonly { check: string; status: string; message: string }[] = JSON.parse(stdout).findings;
  return findings.filter(({ check, message }) => check === 'certificates' || message.includes('most brokers'));
}

it('warns of the certificates of every broker for 30 days, and fails only after the expiry', async () => {
  const { caFile, issue } = createIssuer('cluster', 50.5);
  await using cluster = await startThree((id) => ({
    peerTls: 'required',
    sslKeystoreLocation: issue(`node-${id}`, id === 2 ? 40.5 : 365),
    sslTruststoreLocation: caFile,
  }));
  const [first, second] = [cluster.of(1), cluster.of(2)];
  const shift = async (days: number): Promise<void> => {
    for (const broker of cluster.brokers) broker.shift(days * dayMs);
    for (const { services, clock } of cluster.brokers)
      await expect
        .poll(() => services.clusterClock.wallTimeMs() - clock.wallTimeMs(), waitOptions)
        .toBeGreaterThan(-1000);
  };
  const check = () => first.run('cluster status --check');
  await shift(10);
  await expect.poll(check, waitOptions).toMatchObject({ code: 0, stdout: expect.not.stringMatching(/certificate/i) });

  await shift(1);
  const summary = 'he certificate "CN=node-2" of broker 2 (listener peer) expires in 29 days';
  expect(await check()).toMatchObject({ code: 0, stdout: expect.stringContaining(`warning: t${summary}`) });
  expect((await check()).stdout).toContain('[SB_CERTIFICATE_EXPIRES]\nRenew it with "streambus certs renew"');
  expect(await doctor(first)).toMatchObject([{ status: 'warning', message: expect.stringContaining(summary) }]);
  expect(await first.overview()).toMatchObject({
    problems: [],
    risks: [{ summary: expect.stringContaining(summary) }],
  });
  expect((await second.get('/health/cluster')).status).toBe(200);

  await shift(30);
  expect(await check()).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('the CA "CN=cluster" of brokers 1, 2, 3 (listener peer) expires in 9 days'),
    stderr: expect.stringMatching(/needs attention: the certificate "CN=node-2" .* expired at .*\n.*Renew it with/),
  });
  expect((await first.run('cluster status')).code).toBe(0);
  expect(await doctor(first)).toMatchObject([{ status: 'problem' }, { status: 'warning' }]);
  expect(await first.overview()).toMatchObject({ status: 'critical' });
  expect((await second.get('/health/cluster')).status).toBe(503);
  expect((await second.get('/health/ready')).status).toBe(200);

  issue('node-2', 365);
  await expect.poll(check, waitOptions).toMatchObject({ code: 0, stdout: expect.not.stringContaining('node-2') });
});

it('names a broker that cannot use its new certificate, until the file is corrected or restored', async () => {
  const { caFile, issue } = createIssuer('company', 3650);
  await using cluster = await startThree((id) => ({
    peerTls: 'required',
    sslKeystoreLocation: issue(`node-${id}`, 365),
    sslTruststoreLocation: caFile,
  }));
  const first = cluster.of(1);
  const status = async () => (await first.run('cluster status')).stdout;
  const inUse = readFileSync(join(directory, 'company-node-2.pem'), 'utf8');
  issue('node-3', 365, ['server']);
  write('company-node-2.pem', 'damaged');
  const summary =
    'roker 3 (listener peer) cannot use its new certificate files: the certificate of node 3 has to serve';
  await expect.poll(status, waitOptions).toMatch(/broker 2 .*SB_CERTIFICATE_UNUSABLE.*\n.*broker 3 .*UNUSABLE/);

  write('company-node-2.pem', inUse);
  await expect.poll(status, waitOptions).not.toContain('broker 2 (listener');
  expect(await status()).toContain(summary);
  expect(await doctor(first)).toMatchObject([{ status: 'warning', message: expect.stringContaining(summary) }]);
  expect(await first.overview()).toMatchObject({ risks: [{ summary: expect.stringContaining(summary) }] });

  issue('node-3', 365);
  await expect.poll(status, waitOptions).not.toContain('certificate');
});

it('still warns of the CA of clients for 30 days after its expiry, without failing a check', async () => {
  const [servers, applications, old] = [
    createIssuer('servers', 100),
    createIssuer('apps', 20),
    createIssuer('old', -31),
  ];
  const trusted = [servers, applications, old].map(({ caFile }) => readFileSync(caFile, 'utf8')).join('');
  const config = {
    listeners: ['PLAINTEXT', 'SSL'].map((name) => ({ name, host: '127.0.0.1', port: 0 })),
    sslKeystoreLocation: servers.issue('node-1', 365),
    sslTruststoreLocation: write('trusted.pem', trusted),
    allowEveryoneIfNoAclFound: true,
  };
  await using broker = await startShiftable({ ...config, sslClientAuth: 'required' });
  await using withoutClientCertificates = await startShiftable(config);
  const check = () => broker.run('cluster status --check');
  const expiry = await broker.samples('streambus_ca_expiry');
  expect((await check()).stdout).toMatch(/"CN=apps" .* expires in 19 days/);

  for (const each of [broker, withoutClientCertificates]) each.shift(21 * dayMs);
  expect(await check()).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/"CN=apps" .* expired at .*SB_CERTIFICATE_EXPIRED]\nClients with its certificates/),
  });
  expect(await broker.samples('streambus_ca_expiry')).toEqual(expiry);
  expect((await broker.get('/health/cluster')).status).toBe(200);
  expect(await doctor(broker)).toMatchObject([{ status: 'warning', message: expect.stringContaining('CN=apps') }]);
  expect(await broker.overview()).toMatchObject({
    problems: [],
    risks: [{ summary: expect.stringContaining('CN=apps') }],
  });
  expect((await withoutClientCertificates.run('cluster status')).stdout).not.toContain('CN=');

  broker.shift(30 * dayMs);
  expect((await check()).stdout).not.toContain('CN=');
});

it('doctor warns of a recently expired CA of clients in the files of a broker', async () => {
  const [servers, ...others] = [
    createIssuer('own', 100),
    createIssuer('recent', -1),
    createIssuer('past', -31),
  ] as const;
  const trusted = [servers, ...others].map(({ caFile }) => readFileSync(caFile, 'utf8')).join('');
  const settings = [
    'listeners=SSL://127.0.0.1:0',
    'admin.listen=127.0.0.1:0',
    'ssl.client.auth=required',
    `ssl.keystore.location=${servers.issue('node-1', 365)}`,
    `ssl.truststore.location=${write('all.pem', trusted)}`,
  ];
  const { stdout } = await runCommand([
    'doctor',
    '--json',
    '--storage',
    'memory',
    ...settings.flatMap((each) => ['--set', each]),
  ]);
  const findings: readonly { check: string; status: string }[] = JSON.parse(stdout).findings;
  expect(findings.filter(({ check, status }) => check === 'certificates' && status !== 'ok')).toMatchObject([
    { status: 'warning', message: expect.stringContaining('"CN=recent" has expired') },
  ]);
});

it.each([
  ['broker', -1, 365, /has a certificate that has expired.*renew it with "streambus certs renew"/],
  ['client', 365, -1, /the client certificate of this command expired at .*"streambus certs renew"/],
])(
  'a command that cannot connect says that the certificate of the %s has expired',
  async (name, brokerDays, clientDays, error) => {
    const { caFile, issue } = createIssuer(name, 3650);
    await using broker = await startShiftable({
      listeners: [{ name: 'SSL', host: '127.0.0.1', port: 0 }],
      sslKeystoreLocation: issue('node-1', brokerDays),
      sslTruststoreLocation: caFile,
      sslClientAuth: 'required',
    });
    const stores = `ssl.truststore.location=${caFile}\nssl.keystore.location=${issue('admin', clientDays)}`;
    const file = write(
      `${name}.properties`,
      `security.protocol=SSL\nssl.truststore.type=PEM\nssl.keystore.type=PEM\n${stores}\n`,
    );
    expect(await broker.run(['cluster', 'status', '--command-config', file])).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(error),
    });
    expect(await doctor(broker, '--command-config', file)).toMatchObject([
      { status: 'problem', message: expect.stringMatching(error) },
    ]);
  },
);

it('warns when the CA shortens new certificates', async () => {
  const certs = (...args: readonly string[]) => runCommand(['certs', ...args, '--dir', join(directory, 'certs')]);
  await certs('create', '--client', 'billing');
  expect(await certs('renew')).toMatchObject({ code: 0, stderr: '' });
  const ca = createCa({ name: 'old', validity: validFor(150) });
  write('certs/authority.pem', ca.certificate);
  write('certs/authority.key', ca.privateKey);
  const stderr = expect.stringMatching(/CA in 150 days, not in 365; .*--authority.*SB_CERTIFICATE_SHORTENED/);
  expect(await certs('add', '--client', 'shop')).toMatchObject({ code: 0, stderr });
  expect(await certs('renew', 'shop')).toMatchObject({ code: 0, stderr });
  expect(await certs('renew', 'shop', '--authority')).toMatchObject({ code: 0, stderr: '' });
});

it('names the broker whose clock is wrong, until it is right again', async () => {
  await using cluster = await startThree();
  const [first, third] = [cluster.of(1), cluster.of(3)];
  const check = () => first.run('cluster status --check');
  const right = { code: 0, stdout: expect.not.stringContaining('clock') };
  await expect.poll(check, waitOptions).toMatchObject(right);
  third.shift(-3.5 * 3_600_000);
  const summary = 'he clock of broker 3 is 3 hours behind that of most brokers';
  await expect
    .poll(check, waitOptions)
    .toMatchObject({ code: 0, stdout: expect.stringContaining(`warning: t${summary} [SB_CLOCK_WRONG]`) });
  expect(await doctor(first)).toMatchObject([{ status: 'warning', message: `t${summary}` }]);
  expect(await first.overview()).toMatchObject({ problems: [], risks: [{ summary: `T${summary}` }] });
  expect(await third.samples('streambus_clock_')).toEqual({
    streambus_clock_ahead_seconds: expect.closeTo(-12_600, -1),
  });
  expect((await third.get('/health/cluster')).status).toBe(200);
  third.shift(3.5 * 3_600_000);
  await expect.poll(check, waitOptions).toMatchObject(right);
});
