import { connect } from '@streambus/client';
import { startCommand, useBroker } from '@streambus-testing/broker';
import { expect, it, onTestFinished } from 'vitest';
import type { Ended } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

const test = useBroker({ config: { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true } });

const { run } = test;

/** Runs a command on a terminal, and confirms its prompt after `meanwhile`. */
async function confirmAfter(command: string, meanwhile: () => Promise<unknown>): Promise<Ended> {
  const running = startCommand([...command.split(' '), '--bootstrap', test.broker.bootstrap], { isTerminal: true });
  await expect.poll(running.stderr).toContain('[yes/no]');
  await meanwhile();
  running.stdin.write('yes\n');
  return running.ended;
}

/** Creates a topic, and a producer whose transactional id is the name of the topic. */
async function createProducer(name: string) {
  const cluster = connect(test.broker.bootstrap);
  onTestFinished(() => cluster.close());
  await cluster.admin.createTopic(name);
  /** Writes a record in a new transaction. @returns a function that commits it */
  return async (value: string): Promise<() => Promise<void>> => {
    const [sent, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const committed = cluster.transaction(name, async (transaction) => {
      await transaction.send(name, { value });
      sent.resolve();
      await released.promise;
    });
    // Closing the client waits for its transactions.
    onTestFinished(() => released.resolve());
    await Promise.race([sent.promise, committed]);
    return () => {
      released.resolve();
      return committed;
    };
  };
}

const changed = { code: 1, stdout: '', stderr: expect.stringContaining('has changed meanwhile; nothing was aborted') };

it('aborts a transaction that is still open after the prompt', async () => {
  const commit = await (await createProducer('open'))('a');
  const ended = await confirmAfter('transactions abort open', async () => {});
  expect(ended).toMatchObject({ code: 0, stdout: 'aborted in 1 partition\n' });
  await expect(commit()).rejects.toThrow();
});

it('does not report as aborted a transaction that was committed during the prompt', async () => {
  const commit = await (await createProducer('committed'))('a');
  expect(await confirmAfter('transactions abort committed', commit)).toMatchObject(changed);
});

it('does not abort a transaction that began during the prompt', async () => {
  const begin = await createProducer('next');
  let commit = await begin('a');
  const ended = await confirmAfter('transactions abort next', async () => {
    await commit();
    commit = await begin('b');
  });
  expect(ended).toMatchObject(changed);
  await commit();
});

it.each([
  { name: 'hidden-id', denied: '--transactional-id *', reason: 'may not describe all transactional ids' },
  {
    name: 'hidden-log',
    denied: '--transactional-id hidden-log --topic __transaction_state',
    reason: 'may not describe __transaction_state',
  },
])('does not take a transaction for hanging after a denial of $denied', async ({ name, denied, reason }) => {
  const commit = await (await createProducer(name))('a');
  const { producerId } = JSON.parse((await run(`transactions describe ${name} --json`)).stdout);
  await run(`acls add ANONYMOUS --allow all ${denied}`);
  await run(`acls add ANONYMOUS --deny describe ${denied}`);
  const [listed, aborted] = [
    await run('transactions list'),
    await run(`transactions abort --producer ${producerId} --yes`),
  ];
  await run('acls remove ANONYMOUS');
  await commit();

  const refusal = { code: 1, stderr: expect.stringContaining(reason) };
  expect([listed, aborted]).toMatchObject([refusal, refusal]);
  expect(listed.stdout).not.toContain('Hanging');
  const read = async () => (await run(`consume ${name} --from-beginning --exit-on-end`)).stdout;
  await expect.poll(read, { timeout: waitOptions.timeout }).toBe('a\n');
});
