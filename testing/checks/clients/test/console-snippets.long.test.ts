import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import {
  type BrokerProcess,
  freePort,
  makeTemporaryDirectory,
  runStreambus,
  startBrokerProcess,
  type TemporaryDirectory,
} from '@streambus-testing/harness';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { runScript } from '../src/index.ts';

const here = fileURLToPath(new URL('.', import.meta.url));
const password = 'a "secret" of $alice';

let directory: TemporaryDirectory;
let broker: BrokerProcess;

const streambus = (args: readonly string[], input = ''): Promise<string> => runStreambus(args, { input });

/** A broker with a listener for each way in which clients are known. */
beforeAll(async () => {
  directory = await makeTemporaryDirectory();
  const certificates = `${directory.path}/certs`;
  await streambus(['certs', 'create', '--dir', certificates, '--broker', '1=localhost,127.0.0.1']);
  broker = await startBrokerProcess({
    dataDir: `${directory.path}/data`,
    settings: [
      `listeners=PLAIN://127.0.0.1:0,CERTIFICATE://127.0.0.1:${await freePort()},LOGIN://127.0.0.1:${await freePort()}`,
      'listener.security.protocol.map=PLAIN:PLAINTEXT,CERTIFICATE:SSL,LOGIN:SASL_SSL',
      ...['ssl.client.auth=required', 'authorizer.class.name=none'],
      `ssl.keystore.location=${certificates}/broker-1/broker.pem`,
      `ssl.truststore.location=${certificates}/authority.pem`,
    ],
  });
  await streambus(['topics', 'create', 'orders', '--bootstrap', broker.bootstrap]);
  await streambus(['users', 'add', 'alice', '--bootstrap', broker.bootstrap], password);
});

afterAll(async () => {
  await broker?.kill();
  await directory?.[Symbol.asyncDispose]();
});

describe('the programs that the console shows for Node', () => {
  it.for([
    ['@streambus/client', 'PLAIN'],
    ['@streambus/client', 'CERTIFICATE'],
    ['@streambus/client', 'LOGIN'],
    ['kafkajs', 'PLAIN'],
    ['kafkajs', 'CERTIFICATE'],
    ['kafkajs', 'LOGIN'],
    ['@platformatic/kafka', 'PLAIN'],
    ['@platformatic/kafka', 'CERTIFICATE'],
    ['@platformatic/kafka', 'LOGIN'],
  ] as const)('%s sends a record and reads it on the listener %s', { timeout: 300_000 }, async ([client, listener]) => {
    const response = await fetch(`${broker.adminUrl}/api/v1/snippets?listener=${listener}`);
    const { snippets } = (await response.json()) as { snippets: { client: string; file: string; code: string }[] };
    const snippet = snippets.find((each) => each.client === client);
    await using place = await mkdtempDisposable(`${here}snippet-`);
    const file = `${place.path}/${snippet?.file}`;
    const certificates = `${directory.path}/certs`;
    const code = (snippet?.code ?? '')
      .replaceAll('authority.pem', `${certificates}/authority.pem`)
      .replaceAll('client.pem', `${certificates}/admin/client.pem`);
    await writeFile(file, code);
    await using program = runScript(new URL(`file://${file}`), [], { KAFKA_PASSWORD: password });
    await program.until('the record', (lines) => lines.includes('two coffees'));
  });
});
