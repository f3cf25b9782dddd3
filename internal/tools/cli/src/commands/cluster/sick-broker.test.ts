import { type AddressInfo, createServer } from 'node:net';
import { readMetadata } from '@streambus/client/admin';
import { beforeAll, expect, it } from 'vitest';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { describeWaitingWrites, explainRefusedDemotion } from '../../client/demotions.ts';
import { findTransactions } from '../../client/transactions.ts';
import { type CommandTransport, createTransport } from '../../client/transport.ts';
import { printGroups } from '../groups/list.ts';
import { runLoggers } from './loggers.ts';
import { runSettings } from './settings.ts';
import { formatAbsentVoters } from './status.ts';

/** The error of a real transport that cannot connect. */
let unreachable: unknown;

beforeAll(async () => {
  await using server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const bootstrapBrokers = [`127.0.0.1:${(server.address() as AddressInfo).port}`];
  const connection = { clientId: 'test', bootstrapBrokers, connectTimeout: 60_000, requestTimeout: 60_000 };
  unreachable = await readMetadata(createTransport(connection, 'no response')).catch((thrown: unknown) => thrown);
});

/** Of the brokers 1 and 2, the first fails every request. `leaderId` leads the only partition. */
function transportOf({ status = 'draining', leaderCount = 0, leaderId = 2, failure = unreachable } = {}) {
  const partitions = [{ partitionIndex: 0, errorCode: 0, leaderId, isrNodes: [1, 2], activeProducers: [] }];
  const call = async (target: { broker?: number }, _: unknown, request: { resources?: object[] }) => {
    if (target.broker === 1) throw failure;
    // This has the fields of every response that the commands need.
    return {
      errorCode: 0,
      brokers: [
        { nodeId: 1, brokerId: 1, status, leaderCount },
        { nodeId: 2, brokerId: 2, status: 'active' },
      ],
      topics: [{ name: 'orders', errorCode: 0, partitions }],
      results: request.resources?.map((each) => ({
        ...each,
        errorCode: 0,
        configs: [{ name: 'root', value: 'INFO' }],
      })),
      transactionStates: [],
      groups: [],
    };
  };
  return { call } as unknown as CommandTransport;
}

const needed = [{ status: 'active' }, { leaderCount: 1 }, { failure: new CliError('CLI_FAILED', 'refused') }];

it.each([
  ['settings', runSettings],
  ['loggers', runLoggers],
])('%s continues only without an unreachable broker that is drained', async (_, run) => {
  const written: string[] = [];
  const stream = { write: (text: string) => written.push(text) };
  const context = { stdout: stream, stderr: stream, env: {} } as unknown as CliContext;
  await run(transportOf(), {}, context);
  expect(written.join('')).toMatch(/broker 1 .*SB_PARTIAL_RESULT/);
  await expect(run(transportOf(), { broker: 1 }, context)).rejects.toThrow('no response');
  for (const state of needed) await expect(run(transportOf(state), {}, context)).rejects.toThrow(/no response|refused/);
});

it('a list of groups is complete without a drained broker, also before the offsets topic exists', async () => {
  const context = { stdout: { write: () => true } } as unknown as CliContext;
  await expect(printGroups(transportOf(), {}, context)).resolves.toBeUndefined();
  for (const state of needed)
    await expect(printGroups(transportOf(state), {}, context)).rejects.toThrow('groups are missing');
});

it('a list of transactions is complete only without a broker that was drained before it', async () => {
  const find = async (transport: CommandTransport) =>
    (await findTransactions({ transport, metadata: await readMetadata(transport) })).failures;
  expect(await find(transportOf())).toEqual([]);
  for (const state of [...needed, { leaderId: 1 }])
    expect((await find(transportOf(state)))[0]).toMatch(/^(127|refused)/);
});

it.each([
  ['demoted', 'cluster resume 2'],
  ['down', 'bring broker 2 back'],
])('demote names the remedy if another broker is %s', (state, remedy) => {
  expect(explainRefusedDemotion(`broker 1 cannot be demoted while broker 2 is ${state}`)).toMatch(
    new RegExp(`^ while broker 2 is ${state}.*${remedy}`),
  );
});

it('the status counts the partitions that wait for a demoted broker', async () => {
  expect(await describeWaitingWrites(transportOf(), [{ kind: 'demoted', broker: 1 }])).toContain(
    'broker 1 in 1 partition,',
  );
  expect(await describeWaitingWrites(transportOf(), [{ kind: 'demoted', broker: 3 }])).toBe('');
});

it('the status does not advise starting an isolated voter', () => {
  const brokers = [1, 2, 3].map((id) => ({ id, status: id === 3 ? 'fenced' : 'active', metadata: 'voter' }) as const);
  expect(formatAbsentVoters(brokers, [])).toMatch(/^ids .* down: 3.*\nStart them/);
  expect(formatAbsentVoters(brokers, [{ kind: 'isolated', broker: 3 }])).toMatch(/isolated: 3.*no further failure.\n$/);
});
