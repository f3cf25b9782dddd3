import { mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort } from '@streambus/runtime/node';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { startLineProcess } from '@streambus-testing/processes';
import { expect, it, onTestFinished } from 'vitest';

const timeoutMs = 120_000;
const ca = createCertificateAuthority({ name: 'bank' });

/** The guide's service, with its part for Kubernetes. */
async function readService(): Promise<string> {
  const guide = await readFile(new URL('../../../../docs/guides/deploy-a-raft-store.md', import.meta.url), 'utf8');
  const [service = '', excerpt = ''] = Array.from(guide.matchAll(/```ts.*\n([\s\S]*?)```/g), ([, code]) => code);
  return service.replace(/const nodeId = [\s\S]*?(?=const \{ node \})/, () => excerpt);
}

/** As the kubelet does: each file is a link into `..data`, and that link is swapped. */
async function mountSecret(directory: string, year: number, isBroken = false): Promise<void> {
  const files = new Map([['ca.crt', ca.certificate]]);
  for (const name of ['node-1', 'node-2', 'node-3']) {
    const { certificate, privateKey } = ca.issue({ names: [name], notAfter: new Date(`${year}-01-01`) });
    files.set(`${name}.crt`, certificate).set(`${name}.key`, isBroken ? ca.issue().privateKey : privateKey);
  }
  await mkdir(join(directory, `..${year}`), { recursive: true });
  for (const [name, text] of files) {
    await writeFile(join(directory, `..${year}`, name), text);
    await symlink(join('..data', name), join(directory, name)).catch((error) => expect(error.code).toBe('EEXIST'));
  }
  await symlink(`..${year}`, join(directory, '..data_tmp'));
  await rename(join(directory, '..data_tmp'), join(directory, '..data'));
}

it('the Kubernetes example runs with one replica, follows its Secret, and grows to three', async () => {
  // The program is inside the package, so that its imports resolve.
  const directory = await mkdtemp(join(import.meta.dirname, 'readme-example-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const [peerPorts, httpPorts] = [[], []] as [number[], number[]];
  for (const ports of [peerPorts, httpPorts]) while (ports.length < 3) ports.push(await freePort());
  const service = (await readService())
    .replaceAll('/tls/', 'tls/')
    .replace("'/data/store'", "'data-' + nodeId")
    .replace(/`bank-.*?:7000`/, `'127.0.0.1:' + [${peerPorts}][ordinal]`)
    .replace("'0.0.0.0:7000'", `'127.0.0.1:' + [${peerPorts}][nodeId - 1]`)
    .replace('8000 + nodeId', `[${httpPorts}][nodeId - 1]`);
  const file = join(directory, 'service.ts');
  await writeFile(
    file,
    `import { defineTable } from '@streambus/raft-node';
    process.chdir(import.meta.dirname);
    Object.assign(process.env, { HOSTNAME: process.argv[2], REPLICAS: process.argv[3] });
    console.error = console.log;
    ${service}
    const starts = defineTable({ name: 'starts' });
    await node.readBarrier();
    await store.transact((tx) => tx.set(starts, process.argv.slice(2).join(' of '), true));
    if (await store.read((view) => view.get(starts, 'bank-0 of 1'))) console.log('has the first row');
    setInterval(() => console.log('valid until ' + new Date(node.transport.metrics().certificateValidUntilMs).getUTCFullYear()), 200).unref();`,
  );
  const start = (ordinal: number, replicas: number) =>
    startLineProcess(process.execPath, ['--conditions=@streambus/source', file, `bank-${ordinal}`, `${replicas}`]);
  const untilLogged = (pod: ReturnType<typeof start>, text: string) =>
    pod.until(text, (lines) => lines.some((line) => line.includes(text)), timeoutMs);
  const untilReady = (ordinal: number) =>
    expect
      .poll(async () => (await fetch(`http://127.0.0.1:${httpPorts[ordinal]}`)).text(), { timeout: timeoutMs })
      .toBe('ready\n');
  const secret = join(directory, 'tls');

  await mountSecret(secret, 2090);
  await using alone = start(0, 1);
  await untilReady(0);
  await untilLogged(alone, 'valid until 2090');
  await mountSecret(secret, 2091, true);
  await untilLogged(alone, 'the earlier certificate stays in use');
  await mountSecret(secret, 2092);
  await untilLogged(alone, 'valid until 2092');

  await using second = start(1, 3);
  await using third = start(2, 3);
  await alone.kill('SIGTERM');
  await using first = start(0, 3);
  for (const [ordinal, pod] of [first, second, third].entries()) {
    await untilReady(ordinal);
    await untilLogged(pod, 'has the first row');
  }
});
