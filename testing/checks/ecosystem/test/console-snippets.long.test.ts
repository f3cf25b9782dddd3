import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { skipMissing, startLineProcess } from '@streambus-testing/harness';
import { startBroker } from 'streambus';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { goFileCommand } from '../src/index.ts';
import { type CommandOf, java, node, python } from './support/file-commands.ts';
import { type SecuredBroker, startSecuredBroker } from './support/secured-broker.ts';

/** Programs for Node find their packages from here. */
const here = fileURLToPath(new URL('.', import.meta.url));
const password = "alice's $ecret";

const shell: CommandOf = async (file) => ({ command: 'bash', parameters: [file] });

const clients: readonly (readonly [client: string, commandOf: CommandOf])[] = [
  ['@streambus/client', node],
  ['kafkajs', node],
  ['@platformatic/kafka', node],
  ['Python', python],
  ['Java', java],
  ['kcat', shell],
  ['Go (franz-go)', goFileCommand],
];

/** Runs the program that the console shows for a client, until it prints the record that it has sent. */
async function runSnippet(
  context: Parameters<typeof skipMissing>[0],
  [client, commandOf]: (typeof clients)[number],
  api: string,
  options: { readonly authorization?: string; readonly authority?: string } = {},
): Promise<void> {
  const { authorization, authority = '' } = options;
  const headers = authorization === undefined ? {} : { authorization };
  const response = await fetch(`${api}/api/v1/snippets`, { headers });
  const { snippets } = (await response.json()) as { snippets: { client: string; file: string; code: string }[] };
  const { file: name = '', code = '' } = snippets.find((each) => each.client === client) ?? {};
  await using directory = await mkdtempDisposable(join(commandOf === node ? here : tmpdir(), 'snippet-'));
  const file = join(directory.path, name);
  await writeFile(file, code.replaceAll('authority.pem', authority));
  const found = await commandOf(file).catch((thrown) => skipMissing(context, thrown));
  const environment = { ...found.environment, KAFKA_PASSWORD: password };
  await using program = startLineProcess(found.command, found.parameters, environment);
  await program.until('the record', (lines) => lines.includes('two coffees'), 120_000);
}

describe('the programs that the console shows', () => {
  it.for(clients)('%s sends a record and reads it', { timeout: 600_000 }, async (client, context) => {
    const config = { adminListen: { host: '127.0.0.1', port: 0 }, autoCreateTopicsEnable: true };
    await using broker = await startBroker({ config });
    const { host, port } = broker.adminAddress ?? {};
    await runSnippet(context, client, `http://${host}:${port}`);
  });
});

describe('the programs that the console shows for a listener with TLS and SASL', () => {
  let broker: SecuredBroker;

  beforeAll(async () => {
    broker = await startSecuredBroker();
    await broker.administrate(['users', 'add', 'alice'], password);
    await broker.administrate('acls add alice --allow write --allow read --topic orders'.split(' '));
    await broker.administrate('acls add alice --allow read --group my- --prefixed'.split(' '));
    await broker.administrate(['topics', 'create', 'orders']);
  });

  afterAll(() => broker?.[Symbol.asyncDispose]());

  it.for(clients)('%s sends a record and reads it', { timeout: 600_000 }, async (client, context) => {
    const authorization = `Basic ${Buffer.from('admin:admin-secret').toString('base64')}`;
    await runSnippet(context, client, broker.adminUrl, { authorization, authority: broker.authority });
  });
});
