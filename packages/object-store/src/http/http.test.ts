import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { expect, it, onTestFinished } from 'vitest';

it('trusts an intermediate CA in NODE_EXTRA_CA_CERTS, and not its sibling', async () => {
  const root = createCertificateAuthority({ name: 'Root' });
  const ours = root.createIntermediate({ name: 'Ours' });
  const urls: string[] = [];
  for (const issuer of [ours, root.createIntermediate({ name: 'Sibling' })]) {
    const { certificate: cert, privateKey: key } = issuer.issue({ names: ['127.0.0.1'] });
    const server = createServer({ cert, key }, (_request, response) => response.writeHead(201).end());
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    urls.push(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
  }
  const directory = mkdtempSync(join(tmpdir(), 'extra-ca-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'extra.pem'), ours.certificate);
  // Node reads the variable only at its start.
  const program = `
    const { nodeClock } = await import('@streambus/runtime/node');
    const { createHttpClient } = await import('${new URL('http.ts', import.meta.url)}');
    const client = createHttpClient({ maxConnections: 1, silenceMs: 120000, environment: {} }, nodeClock);
    for (const url of ${JSON.stringify(urls)})
      console.log(await client.send({ method: 'GET', headers: {}, url: new URL(url) }).then((r) => String(r.status), (e) => e.code));
    client.close();`;
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--use-bundled-ca', '--conditions=@streambus/source', '--input-type=module', '-e', program],
    { cwd: import.meta.dirname, env: { NODE_EXTRA_CA_CERTS: join(directory, 'extra.pem') } },
  );
  expect(stdout.trim().split('\n')).toEqual(['201', 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY']);
});
