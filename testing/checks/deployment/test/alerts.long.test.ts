import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createCa } from '@streambus/certificates';
import { connect } from '@streambus/client';
import { freePort, hasProgram, makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { buildUnderTest, runCommand, watchAlerts } from '../src/index.ts';

const forDays = (days: number) => ({ notBefore: new Date(0), notAfter: new Date(Date.now() + days * 86_400_000) });

describe.skipIf(!hasProgram('prometheus'))('with Prometheus, which is not on every machine', () => {
  it('a CA that expires before its certificates has an alert, a warning and a line of doctor', async () => {
    await using directory = await makeTemporaryDirectory();
    const [keyStore, trustStore] = [join(directory.path, 'broker.pem'), join(directory.path, 'authority.pem')];
    const install = async (days: number): Promise<void> => {
      const ca = createCa({ name: 'Cluster', validity: forDays(days) });
      const own = ca.issue({ subject: 'broker', names: ['127.0.0.1'], roles: ['server'], validity: forDays(365) });
      await writeFile(trustStore, ca.certificate);
      await writeFile(keyStore, own.privateKey + own.certificate, { mode: 0o600 });
    };
    await install(2);
    const dataDir = join(directory.path, 'data');
    const settings = [
      `listeners=SSL://127.0.0.1:${await freePort()}`,
      `ssl.keystore.location=${keyStore}`,
      `ssl.truststore.location=${trustStore}`,
    ];
    await using broker = await startBrokerProcess({ dataDir, settings, ...buildUnderTest });
    await using prometheus = await watchAlerts([broker]);
    await prometheus.fired('StreamBusCaExpires', { listener: 'SSL' });
    expect(await prometheus.alerts()).not.toContain('StreamBusCertificateExpires');
    expect(broker.stderr()).toContain('a CA of listener SSL expires in 1 days');
    const doctor = `doctor --data-dir ${dataDir} --admin-listen none --set ${settings.join(' --set ')}`;
    expect((await runCommand(undefined, doctor)).output).toMatch(/WARNING.*the CA "CN=Cluster" expires on/);

    await install(3650);
    await prometheus.resolved('StreamBusCaExpires');
  });

  it('a hung handler that keeps finished jobs on disk has an alert', { timeout: 600_000 }, async () => {
    await using directory = await makeTemporaryDirectory();
    await using broker = await startBrokerProcess({ dataDir: directory.path, ...buildUnderTest });
    await using prometheus = await watchAlerts([broker], 600);
    await using cluster = connect(broker.bootstrap);
    const queue = cluster.queue<string>('videos');
    const hung = Promise.withResolvers<void>();
    using _ = { [Symbol.dispose]: hung.resolve };
    await queue.add('hangs');
    await queue.work({ concurrency: 4 }, ({ data }) => (data === 'hangs' ? hung.promise : undefined)).ready;
    // Random bytes stay large under compression.
    const video = randomBytes(700_000).toString('base64');
    for (let jobs = 0; jobs < 400; jobs++) await queue.add(video);
    await prometheus.fired('StreamBusJobHoldsUpRetention', { queue: 'videos' });
    hung.resolve();
    await prometheus.resolved('StreamBusJobHoldsUpRetention');
  });
});
