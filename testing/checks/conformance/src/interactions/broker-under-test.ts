import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { apis } from '@streambus/kafka';
import { type Clock, silentLogger } from '@streambus/runtime';
import { freePort } from '@streambus-testing/harness';
import { assignmentsLayer, createLogLevels, type RunningBroker, resolveConfig, runBroker } from 'streambus/internal';
import { saltPassword } from './authenticate.ts';
import { Connection } from './connection.ts';
import { valueAt } from './json.ts';

/** The settings of the broker that was recorded, as far as they differ from the defaults. */
const settings = [
  'auto.create.topics.enable=false',
  'offsets.topic.num.partitions=4',
  'group.initial.rebalance.delay.ms=0',
  'group.min.session.timeout.ms=1000',
  'group.consumer.min.heartbeat.interval.ms=500',
  'group.consumer.heartbeat.interval.ms=1000',
  'group.consumer.min.session.timeout.ms=3000',
  'log.level=warn',
];

/** The recorded broker's settings for logins and ACLs. Clients that do not log in may do everything. */
const securitySettings = (saslPort: number): readonly string[] => [
  `listeners=PLAINTEXT://127.0.0.1:0,SASL://127.0.0.1:${saslPort}`,
  'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:ANONYMOUS;User:admin',
];

/** Users for whom the recorded broker had PLAIN passwords in its configuration. */
const plainUsers = ['admin', 'alice', 'bob'];
const iterations = 4096;

/** An empty broker for one recording. */
export interface BrokerUnderTest extends AsyncDisposable {
  readonly port: number;
  /** The port of the listener with SASL; that of {@link port} where there is none. */
  readonly saslPort: number;
}

/** Which features a recording needs from its broker. */
export interface BrokerNeeds {
  /** A listener with SASL, and ACLs. */
  readonly security: boolean;
  /** A key for delegation tokens. */
  readonly tokenKey: boolean;
  /** The users that authenticate with PLAIN. */
  readonly plainUsers: boolean;
}

/** Starts a broker in this process, with the settings of the one that was recorded. */
export async function startBrokerUnderTest(
  dataDir: string,
  needs: BrokerNeeds,
  clock: Clock,
): Promise<BrokerUnderTest> {
  if (!needs.security) return withSaslPort(await start(dataDir, ['kafka.listen=127.0.0.1:0'], clock));
  const saslPort = await freePort();
  const tokenSettings = needs.tokenKey ? [`delegation.token.secret.key.file=${await writeTokenKey(dataDir)}`] : [];
  const broker = await start(dataDir, [...securitySettings(saslPort), ...tokenSettings], clock);
  try {
    if (needs.plainUsers) await createPlainUsers(broker.kafkaAddress.port);
  } catch (thrown) {
    await broker.close();
    throw thrown;
  }
  return withSaslPort(broker, saslPort);
}

/** As `streambus start --set …` does, which takes most of a second for a process of its own. */
function start(dataDir: string, own: readonly string[], clock: Clock): Promise<RunningBroker> {
  const common = [`data.dir=${dataDir}`, 'admin.listen=127.0.0.1:0'];
  const { config } = resolveConfig([assignmentsLayer([...common, ...settings, ...own])]);
  return runBroker(config, { clock, logger: silentLogger, logLevels: createLogLevels(config.logLevel) });
}

async function writeTokenKey(directory: string): Promise<string> {
  const path = join(directory, 'token.key');
  await writeFile(path, 'recorded', { mode: 0o600 });
  return path;
}

function withSaslPort(broker: RunningBroker, saslPort = broker.kafkaAddress.port): BrokerUnderTest {
  return { port: broker.kafkaAddress.port, saslPort, [Symbol.asyncDispose]: () => broker.close() };
}

/** PLAIN is checked against the credentials of SCRAM, as there is one store of users. */
async function createPlainUsers(port: number): Promise<void> {
  const upsertions = plainUsers.map((name) => {
    const salt = randomBytes(16);
    const saltedPassword = saltPassword('sha256', `${name}-secret`, salt, iterations).toString('base64');
    return { name, mechanism: 1, iterations, salt: salt.toString('base64'), saltedPassword };
  });
  const connection = new Connection('127.0.0.1', port);
  try {
    await connection.send(apis.alterUserScramCredentials, 0, { deletions: [], upsertions }, 'conformance', true);
    const received = await connection.receive();
    const errors = plainUsers.map((_, index) =>
      typeof received === 'string' ? received : valueAt(received.response, `results[${index}].errorCode`),
    );
    if (errors.some((error) => error !== 0)) throw new Error(`the users of PLAIN were not created: ${errors}`);
  } finally {
    connection.close();
  }
}
