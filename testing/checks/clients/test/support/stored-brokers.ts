import { fileURLToPath } from 'node:url';
import { freePort, runProgram } from '@streambus-testing/harness';
import { assignmentsLayer, type RunningBroker, resolveConfig, runBroker, silentLogger } from 'streambus/internal';
import { expect } from 'vitest';
import type { Ports } from '../../src/data-directories/settled.ts';

export const binary = fileURLToPath(new URL('../../../../../apps/broker/bin/streambus.js', import.meta.url));

export interface StoredBrokers extends AsyncDisposable {
  readonly brokers: readonly RunningBroker[];
  readonly ports: Ports;
  readonly bootstrap: string;
}

/** Starts a broker on each data directory, with ids from 1. They run in this process, which takes far less CPU time. */
export async function startStoredBrokers(
  dataDirs: readonly string[],
  settings: readonly string[],
  dependencies: Pick<Parameters<typeof runBroker>[1], 'clock'> = {},
): Promise<StoredBrokers> {
  const peers: string[] = [];
  for (const index of dataDirs.keys()) peers.push(`${index + 1}@127.0.0.1:${await freePort()}`);
  const common = [`peers=${peers}`, 'kafka.listen=127.0.0.1:0', 'admin.listen=127.0.0.1:0', ...settings];
  const brokers = await Promise.all(
    dataDirs.map((dataDir, index) => {
      const { config } = resolveConfig([assignmentsLayer([...common, `node.id=${index + 1}`, `data.dir=${dataDir}`])]);
      return runBroker(config, { logger: silentLogger, ...dependencies });
    }),
  );
  const ports = new Map(brokers.map(({ kafkaAddress }, index) => [index + 1, kafkaAddress.port]));
  return {
    brokers,
    ports,
    bootstrap: `127.0.0.1:${ports.get(1)}`,
    async [Symbol.asyncDispose]() {
      await Promise.all(brokers.map((broker) => broker.close()));
    },
  };
}

/** Runs a command that must succeed, and returns its JSON output. */
export async function streambus(...words: readonly string[]): Promise<unknown> {
  const { code, stdout, stderr } = await runProgram(process.execPath, [binary, ...words, '--json']);
  expect(code, `${stdout}${stderr}`).toBe(0);
  return JSON.parse(stdout.toString());
}
