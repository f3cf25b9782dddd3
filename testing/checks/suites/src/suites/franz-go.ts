import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cached, fetchBy, runOrThrow, startBrokerProcess } from '@streambus-testing/harness';
import { startBrokers } from '../brokers.ts';
import { readGoTestLog } from '../go-test-log.ts';
import { runLogged } from '../run-logged.ts';
import type { Outcome, Suite, SuiteContext } from '../suite.ts';

const harness = fileURLToPath(new URL('../../harness/franz-go', import.meta.url));
const version = '1.22.6';

/** The package's other tests use no broker, or an imitation of their own. */
const integrationTests =
  /^Test(Issue(?!1377|1505)|Pause|Consume(Topic|Regex|Max)|Client_Produce|Group(ETL|Simple)|ShareGroup|TxnEtl|848Regex|DirectPartition|AddRemove|Pooling|Ping$|HookPollStart$|UnknownGroup|AuditFlushNotStarved|SCRAM|OAuth)/;

export const franzGo: Suite = {
  name: 'franz-go',
  title: `franz-go ${version}, integration tests`,
  async run(context) {
    const passwordFile = join(context.directory, 'password.txt');
    await writeFile(passwordFile, 'suite-secret', { mode: 0o600 });
    await using secured = await startBrokerProcess({
      dataDir: join(context.directory, 'secured-broker'),
      settings: ['listeners=SASL_PLAINTEXT://127.0.0.1:0', 'admin.user=suite', `admin.password.file=${passwordFile}`],
    });
    const environment = { KGO_TEST_SCRAM_SEEDS: secured.bootstrap, KGO_TEST_SCRAM: 'suite:suite-secret' };
    return await runTests(context, integrationTests, environment);
  },
};

/** In this mode, the tests' connections break after about a second. */
export const franzGoChaos: Suite = {
  name: 'franz-go-chaos',
  title: `franz-go ${version}, pipelines in its chaos mode`,
  run: (context) => runTests(context, /^Test(GroupETL|ShareGroupETL)$/, { KGO_TEST_CHAOS: '1' }),
};

async function runTests(
  { directory, only }: SuiteContext,
  selection: RegExp,
  environment: Readonly<Record<string, string>>,
): Promise<Outcome[]> {
  const binary = await buildTests();
  const all = (await runOrThrow(binary, '-test.list', '^Test')).split('\n');
  const tests = all.filter((test) => selection.test(test) && (only?.test(test) ?? true));
  if (tests.length === 0) return [];
  await using brokers = await startBrokers(directory, {
    // The share pipeline releases records more often than the default limit of 5 allows.
    settings: ['default.replication.factor=3', 'min.insync.replicas=2', 'group.share.delivery.count.limit=10'],
  });
  const log = join(directory, 'tests.log');
  await runLogged(
    log,
    binary,
    ['-test.v', '-test.parallel=3', '-test.timeout=20m', `-test.run=^(${tests.join('|')})$`],
    {
      cwd: directory,
      environment: {
        KGO_SEEDS: brokers.bootstrap,
        // The defaults, 500,000 records and 31 partitions, are for a larger machine.
        KGO_TEST_RECORDS: '20000',
        KGO_TEST_MAX_TOPIC_PARTS: '7',
        ...environment,
      },
    },
  );
  return readGoTestLog(await readFile(log, 'utf8'));
}

async function buildTests(): Promise<string> {
  const pins = await Promise.all(['go.mod', 'go.sum'].map((name) => readFile(join(harness, name))));
  const directory = await cached('franz-go-tests', pins, async (target) => {
    await fetchBy('go', '-C', harness, 'mod', 'download');
    const output = join(target, 'tests');
    await runOrThrow('go', '-C', harness, 'test', '-c', '-vet=off', '-o', output, 'github.com/twmb/franz-go/pkg/kgo');
  });
  return join(directory, 'tests');
}
