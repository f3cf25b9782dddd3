import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { skipMissing } from '@streambus-testing/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Client, type ClientCommand, ClientProgram, clients, KafkaTools } from '../src/index.ts';
import { type SecuredBroker, startSecuredBroker } from './support/secured-broker.ts';

const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'] as const;

let broker: SecuredBroker;

const topicOf = ({ name }: Client, mechanism: string): string =>
  `client-${name.replaceAll(/[^\w.]+/g, '')}-${mechanism}`;

beforeAll(async () => {
  broker = await startSecuredBroker();
  await broker.administrate(['users', 'add', 'alice'], 'alice-secret');
  await broker.administrate([
    'acls',
    'add',
    'alice',
    ...'--allow read,write --topic client- --group client- --prefixed'.split(' '),
  ]);
  const topics = clients.flatMap((client) => mechanisms.map((mechanism) => topicOf(client, mechanism)));
  await broker.administrate(['topics', 'create', '--partitions', '3', 'secret', ...topics]);
});

afterAll(() => broker?.[Symbol.asyncDispose]());

/** Starts the program of a client that authenticates as alice. */
function logIn(command: ClientCommand, mechanism: string, topic: string): ClientProgram {
  const environment = {
    ...command.environment,
    CLIENT_MECHANISM: mechanism,
    CLIENT_USER: 'alice',
    CLIENT_PASSWORD: mechanism === 'OAUTHBEARER' ? broker.tokenOf('alice') : 'alice-secret',
    CLIENT_CA: broker.authority,
  };
  return new ClientProgram({ ...command, environment }, broker.bootstrap, topic);
}

describe('clients authenticate over TLS, work, and are refused what they may not do', () => {
  it.concurrent.for(clients)('$name', { timeout: 600_000 }, async (client, context) => {
    const command = await client.prepare().catch((thrown) => skipMissing(context, thrown));
    for (const mechanism of mechanisms) {
      if (mechanism === 'OAUTHBEARER' && !client.hasTokens) continue;
      await using program = logIn(command, mechanism, topicOf(client, mechanism));
      await program.ask('produce', 0, 5);
      expect(await program.ask('consume', 15), mechanism).toHaveLength(15);
      // Most clients commit after they have handed out the last record.
      await context.expect.poll(() => program.ask('committed'), { message: mechanism }).toEqual(['5', '5', '5']);
    }
    await using refused = logIn(command, 'SCRAM-SHA-512', 'secret');
    // Sarama only counts the records that were refused.
    await expect(refused.ask('produce', 0, 1)).rejects.toThrow(/authoriz|Failed to deliver 3 messages/i);
  });
});

describe('the command-line tools of Apache Kafka', () => {
  it('manage users, ACLs and quotas', { timeout: 600_000 }, async (context) => {
    const start = await KafkaTools.prepare().catch((thrown) => skipMissing(context, thrown));
    await using tools = start(broker.bootstrap);
    const config = join(broker.directory, 'admin.properties');
    await writeFile(
      config,
      `security.protocol=SASL_SSL\r
sasl.mechanism=SCRAM-SHA-256\r
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\\r
  username="admin" password="admin-secret";\r
ssl.truststore.type=PEM\r
ssl.truststore.location=${broker.authority}\r
`,
    );
    const run = async (tool: string, ...parameters: readonly string[]): Promise<string> => {
      const { code, output } = await tools.run(tool, ['--command-config', config, ...parameters]);
      expect(code, output).toBe(0);
      return output;
    };
    const words = (text: string): readonly string[] => text.split(' ');
    const erin = words('--entity-type users --entity-name erin');
    const credential = 'SCRAM-SHA-256=[iterations=8192,password=erin-secret]';
    await run('ConfigCommand', '--alter', ...erin, '--add-config', credential);
    await run('ConfigCommand', '--alter', ...erin, '--add-config', 'producer_byte_rate=1048576');
    const described = await run('ConfigCommand', '--describe', ...erin);
    expect(described).toContain('producer_byte_rate=1048576');
    expect(described).toContain('SCRAM-SHA-256=iterations=8192');
    await run('AclCommand', ...words('--add --allow-principal User:erin --consumer --topic invoices --group books'));
    expect(await run('AclCommand', '--list', '--principal', 'User:erin')).toContain(
      '(principal=User:erin, host=*, operation=READ, permissionType=ALLOW)',
    );

    // The same file and the same objects with the commands of this project.
    const login = ['--command-config', config, '--json'];
    const rules = JSON.parse(await broker.administrate(['acls', 'list', 'erin', ...login]));
    expect(rules.map((rule: Record<string, string>) => `${rule['operation']} ${rule['resourceName']}`)).toEqual([
      ...['read books', 'describe invoices', 'read invoices'],
    ]);
    expect(JSON.parse(await broker.administrate(['quotas', 'list', 'erin', ...login]))).toEqual([
      { user: 'erin', values: { producer_byte_rate: 1_048_576 } },
    ]);
    await run(
      'AclCommand',
      '--remove',
      '--force',
      ...words('--allow-principal User:erin --consumer --topic invoices --group books'),
    );
    await run('ConfigCommand', '--alter', ...erin, '--delete-config', 'SCRAM-SHA-256');
    expect(await broker.administrate(['acls', 'list', 'erin'])).toBe('there are no such ACLs\n');
    expect(await broker.administrate(['users', 'list'])).not.toContain('erin');
  });
});
