import {
  type LineProcess,
  makeTemporaryDirectory,
  skipMissing,
  startBrokerProcess,
  startLineProcess,
} from '@streambus-testing/harness';
import { afterAll, beforeAll, expect, it, type TestContext } from 'vitest';
import { type ClientCommand, javaCommand } from '../src/index.ts';
import { CommittedRecords } from './support/committed-records.ts';

/** An instance that was killed is replaced soon. */
const settings = [
  'group.streams.min.session.timeout.ms=3000',
  'group.streams.session.timeout.ms=5000',
  'group.streams.min.heartbeat.interval.ms=500',
  'group.streams.heartbeat.interval.ms=1000',
  'group.streams.initial.rebalance.delay.ms=500',
  'group.streams.num.standby.replicas=1',
];

// Another cluster may be given, to compare with. It needs these settings.
let bootstrap = process.env['TEST_BOOTSTRAP'] ?? '';
const stack = new AsyncDisposableStack();

beforeAll(async () => {
  if (bootstrap !== '') return;
  const directory = stack.use(await makeTemporaryDirectory());
  bootstrap = stack.use(await startBrokerProcess({ command: 'dev', dataDir: directory.path, settings })).bootstrap;
});
afterAll(() => stack.disposeAsync());

const words = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight'];
const linesPerRound = 400;

/** The n-th line of a round. */
function line(index: number): string {
  return `${words[index % words.length]} ${words[(index * index + 3) % words.length]}`;
}

const prepare = (context: TestContext): Promise<ClientCommand> =>
  javaCommand('WordCount', 'streams.xml').catch((thrown) => skipMissing(context, thrown));

it('counts every word once while instances are added and killed', { timeout: 600_000 }, async (context) => {
  const command = await prepare(context);
  await using directories = new AsyncDisposableStack();
  const topic = `streamed-${Date.now()}`;
  await using committed = await CommittedRecords.create(bootstrap, topic);
  const start = async (protocol = 'streams'): Promise<LineProcess> => {
    const directory = directories.use(await makeTemporaryDirectory());
    const options = [bootstrap, topic, directory.path, `group.protocol=${protocol}`, 'commit.interval.ms=100'];
    return startLineProcess(command.command, [...command.parameters, ...options]);
  };
  let rounds = 0;
  const send = async (): Promise<void> => {
    rounds++;
    await committed.send(Array.from({ length: linesPerRound }, (_, index) => line(index)));
  };
  const wordCount = (): number => rounds * 2 * linesPerRound;

  await send();
  // The application has run with the classic protocol before.
  await using old = await start('classic');
  await committed.until(wordCount());
  await old.end();
  await send();
  await using first = await start();
  await committed.until(wordCount());
  // A second instance takes over some of the tasks, with their state.
  await using second = await start();
  await send();
  await committed.until(wordCount() - linesPerRound);
  await send();
  // The other one restores the state and continues.
  await first.kill('SIGKILL');
  await committed.until(wordCount());
  await using third = await start();
  await send();
  await committed.until(wordCount() - linesPerRound);
  await second.end();
  await committed.until(wordCount());
  await third.end();

  const expected = new Map(words.map((word) => [word, 0]));
  for (let index = 0; index < linesPerRound; index++)
    for (const word of line(index).split(' ')) expected.set(word, (expected.get(word) ?? 0) + rounds);
  // Every count from 1 on, each of them once and in order.
  for (const [word, count] of expected) {
    const counts = committed.records.filter(({ key }) => key === word).map(({ value }) => Number(value));
    expect(counts).toEqual(Array.from({ length: count }, (_, index) => index + 1));
  }
});
