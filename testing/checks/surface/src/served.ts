import { join } from 'node:path';
import { Admin, ConfigResourceTypes } from '@platformatic/kafka';
import { makeTemporaryDirectory, runProgram, startBrokerProcess } from '@streambus-testing/harness';
import { documentedTopicConfigs } from './settings.ts';
import type { Surface } from './surface.ts';

type Things = Iterable<readonly [string, ReadonlySet<string>]>;

const nothing: ReadonlySet<string> = new Set();

/** The configuration keys, as the built command lists them. */
export async function offeredConfiguration(root: string): Promise<Surface> {
  const command = join(root, 'apps', 'broker', 'bin', 'streambus.js');
  const { stdout, stderr } = await runProgram(process.execPath, [command, 'config', '--json']);
  if (stdout.length === 0) throw new Error(`streambus config --json printed nothing; stderr: ${stderr}`);
  return new Map(Object.keys(JSON.parse(String(stdout))).map((key) => [`config ${key}`, nothing]));
}

/**
 * What a running broker offers to clients, monitoring and operators.
 *
 * @param listedRoutes - paths that it may serve without naming them
 */
export async function offeredByBroker(root: string, listedRoutes: readonly string[]): Promise<Surface> {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path, command: 'dev' });
  const admin = new Admin({ clientId: 'surface', bootstrapBrokers: [broker.bootstrap] });
  try {
    return new Map([
      ...(await apis(admin)),
      ...(await topicConfigs(admin, root)),
      ...(await metrics(broker.adminUrl)),
      ...(await routes(broker.adminUrl, listedRoutes)),
    ]);
  } finally {
    await admin.close();
  }
}

/** The requests of the Kafka protocol, each with its versions. */
async function apis(admin: Admin): Promise<Things> {
  const offered = await admin.listApis();
  // The client has no names for the newest APIs.
  return offered.map(({ apiKey, name = apiKey, minVersion, maxVersion }) => {
    const versions = Array.from({ length: maxVersion - minVersion + 1 }, (_, index) => `v${minVersion + index}`);
    return [`api ${name}`, new Set(versions)];
  });
}

/** Those that Apache Kafka does not have are described only when they are asked for. */
async function topicConfigs(admin: Admin, root: string): Promise<Things> {
  const topic = 'surface';
  const configurationKeys = documentedTopicConfigs(root);
  await admin.createTopics({ topics: [topic] });
  const [described] = await admin.describeConfigs({
    resources: [{ resourceType: ConfigResourceTypes.TOPIC, resourceName: topic, configurationKeys }],
  });
  return (described?.configs ?? []).map(({ name }) => [`topic-config ${name}`, nothing]);
}

/** The metrics, each with its type. */
async function metrics(adminUrl: string): Promise<Things> {
  const text = await (await fetch(`${adminUrl}/metrics`)).text();
  return Array.from(text.matchAll(/^# TYPE (\S+) (\S+)$/gm), ([, name, type = '']) => [
    `metric ${name}`,
    new Set([type]),
  ]);
}

async function routes(adminUrl: string, listed: readonly string[]): Promise<Things> {
  const { paths } = (await (await fetch(adminUrl)).json()) as { readonly paths: Readonly<Record<string, string>> };
  const offered: [string, ReadonlySet<string>][] = [];
  for (const path of new Set(['/', ...Object.keys(paths), ...listed])) {
    const { status } = await fetch(adminUrl + path);
    if (status !== 404) offered.push([`route ${path}`, nothing]);
  }
  return offered;
}
