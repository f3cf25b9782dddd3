import { join } from 'node:path';
import type { SeededRandom } from '@streambus/runtime/testing';
import { connectKafka, type KafkaClient, ownBinary, runProgram, startBrokerProcess } from '@streambus-testing/harness';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** The `bin/streambus.js` under test. `ROUND_TRIP_BINARY` names that of another build. */
const binary = process.env['ROUND_TRIP_BINARY'] ?? ownBinary;

export interface Output {
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** A broker process, with the commands and the console of its build. */
export interface Installation {
  readonly client: KafkaClient;
  readonly consoleUrl: string;
  readonly registryUrl: string;
  /** Runs a command, which must succeed. */
  run(args: readonly string[], input?: Uint8Array | string): Promise<Output>;
  /** Runs a command with `--json`, and parses its output. */
  list<Item>(...args: readonly string[]): Promise<readonly Item[]>;
  /** Calls a route of the console, which must succeed. */
  request(method: string, path: string, body?: unknown): Promise<Response>;
}

/** What a round trip works with. */
export interface Trip {
  /** Has the state that is exported. */
  readonly source: Installation;
  readonly target: Installation;
  readonly random: SeededRandom;
  /** A name for topics, groups and users that no other trip has. */
  readonly name: string;
  /** A path for the exported file. */
  readonly file: string;
  /** Opens a place in the console of the source, such as `topics/orders`. */
  open(place: string): Promise<Page>;
}

/** Round trips by title. Each fills the source, exports, imports, and compares. */
export type Trips = Readonly<Record<string, (trip: Trip) => Promise<void>>>;

const settings = ['admin.login=remote', 'authorizer.class.name=StandardAuthorizer', 'super.users=User:ANONYMOUS'];

/** @param parts - ends the broker and its client */
export async function install(parts: AsyncDisposableStack, directory: string, name: string): Promise<Installation> {
  const broker = parts.use(
    await startBrokerProcess({ binary, command: 'dev', dataDir: join(directory, name), settings }),
  );
  const run: Installation['run'] = async (args, input = '') => {
    const environment = { STREAMBUS_BOOTSTRAP: broker.bootstrap };
    const { code, stdout, stderr } = await runProgram(process.execPath, [binary, ...args], { input, environment });
    expect(code, `streambus ${args.join(' ')}: ${stderr}`).toBe(0);
    return { stdout, stderr };
  };
  return {
    client: parts.use(await connectKafka(broker.bootstrap)),
    consoleUrl: broker.adminUrl,
    registryUrl: `http://${broker.bootstrap}`,
    run,
    list: async (...args) => JSON.parse(String((await run([...args, '--json'])).stdout)),
    request: (method, path, body) => requestJson(method, `${broker.adminUrl}/api/v1${path}`, body),
  };
}

/** Sends a request, which must succeed. */
export async function requestJson(method: string, url: string, body?: unknown): Promise<Response> {
  const content = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(url, { method, ...(body !== undefined && content) });
  if (!response.ok) expect.fail(`${method} ${url}: ${response.status} ${await response.text()}`);
  return response;
}
