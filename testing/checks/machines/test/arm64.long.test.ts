import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  freePort,
  makeTemporaryDirectory,
  runOrThrow,
  skipMissing,
  startLineProcess,
} from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import {
  type Architecture,
  addonsIn,
  arm64Needs,
  canEmulateArm64,
  type Installation,
  installFor,
} from '../src/arm64/installation.ts';
import { copyProgram } from '../src/copy-program.ts';
import { packOwn } from '../src/guest/packages.ts';

const command = 'node_modules/streambus/bin/streambus.js';
const startTimeoutMs = 300_000;

/** Each architecture opens the directory after a crash of the other, which leaves a journal, and after its clean stop. */
const runs: readonly { broker: Architecture; clients: readonly Architecture[]; end: 'SIGKILL' | 'SIGTERM' }[] = [
  { broker: 'x64', clients: ['x64'], end: 'SIGKILL' },
  { broker: 'arm64', clients: ['arm64'], end: 'SIGKILL' },
  { broker: 'x64', clients: ['arm64', 'x64'], end: 'SIGTERM' },
  { broker: 'arm64', clients: ['x64'], end: 'SIGTERM' },
  { broker: 'x64', clients: ['x64'], end: 'SIGTERM' },
];

/** The product falls back to JavaScript without a word, so only the memory map shows that these work. */
function nativeLibraries(architecture: Architecture): { client: string[]; broker: string[] } {
  const target = `linux-${architecture}-gnu`;
  const client = [
    `@antoniomuso/lz4-napi-${target}/lz4-napi.${target}.node`,
    `@napi-rs/snappy-${target}/snappy.${target}.node`,
    `@node-rs/crc32-${target}/crc32.${target}.node`,
  ];
  const koffi = `@koromix/koffi-linux-${architecture}/linux_${architecture}/koffi.node`;
  return { client, broker: [...client, koffi].sort() };
}

describe.skipIf(!canEmulateArm64)(`arm64 (needs ${arm64Needs})`, () => {
  it('exchanges records in every codec, jobs and a data directory with x64, over TLS', async (context) => {
    await using scratch = await makeTemporaryDirectory();
    const tarballs = await packOwn();
    const install = async (architecture: Architecture): Promise<Installation> => {
      const installation = await installFor(architecture, join(scratch.path, architecture), tarballs).catch((thrown) =>
        skipMissing(context, thrown),
      );
      await copyProgram('exchange', installation.directory);
      return installation;
    };
    const installations = { x64: await install('x64'), arm64: await install('arm64') };
    const run = (architecture: Architecture, file: string, ...parameters: readonly string[]): Promise<string> => {
      const [program, all] = installations[architecture].command(file, ...parameters);
      return runOrThrow(program, ...all);
    };

    const certificates = join(scratch.path, 'certificates');
    await run('arm64', command, 'certs', 'create', '--brokers', '1', '--dir', certificates);
    const addresses = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
    const settings = [
      `listeners=SSL://${addresses[0]},PLAINTEXT://${addresses[1]}`,
      'admin.listen=none',
      `ssl.keystore.location=${certificates}/broker-1/broker.pem`,
      `ssl.truststore.location=${certificates}/authority.pem`,
      'ssl.client.auth=required',
      'super.users=User:CN=admin;User:ANONYMOUS',
    ].flatMap((setting) => ['--set', setting]);
    const start = ['start', '--data-dir', join(scratch.path, 'data'), ...settings];

    let visits = 0;
    for (const { broker: architecture, clients, end } of runs) {
      await using broker = startLineProcess(...installations[architecture].command(command, ...start), {
        NODE_COMPILE_CACHE: installations[architecture].directory,
      });
      const isReady = (lines: readonly string[]) => lines.some((line) => line.startsWith('streambus ready'));
      await broker.until('it is ready', isReady, startTimeoutMs);

      for (const client of clients) {
        const report = JSON.parse(
          await run(client, 'exchange.mjs', ...addresses, `${certificates}/admin`, `${visits++}`),
        );
        expect(report.architecture).toBe(client);
        expect(addonsIn(report.memoryMap)).toEqual(nativeLibraries(client).client);
      }
      // It has sent the records of earlier runs from their files.
      const brokerAddons = async () => addonsIn(await readFile(`/proc/${broker.pid}/maps`, 'utf8'));
      if (architecture === 'arm64') await expect.poll(brokerAddons).toEqual(nativeLibraries(architecture).broker);
      expect(await broker.kill(end), broker.stderr).toBe(end === 'SIGTERM' ? 0 : null);
      expect(broker.stderr).not.toMatch(/"level":"(error|fatal)"/);
    }
  }, 1_200_000);
});
