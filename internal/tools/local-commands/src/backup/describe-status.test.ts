import { CliError } from '@streambus/cli';
import { expect, it } from 'vitest';
import { type BrokerBackupStatus, formatBrokers, formatStatus, readBrokers, whyNotSaved } from './describe-status.ts';

const works: BrokerBackupStatus = { broker: 0, location: 'file:/backup', lagMs: 0, problem: null, since: null };
const other = (changes: Partial<BrokerBackupStatus>): BrokerBackupStatus => ({ ...works, broker: 1, ...changes });

it('a cluster is saved if the backup of every broker works', () => {
  expect(whyNotSaved({ brokers: [works, other({})], leaderless: [] })).toBeUndefined();
});

it.each([
  ['the backup fails on broker 1', [works, other({ problem: 'cannot save' })], []],
  ['the backup fails on broker 1', [works, other({ location: null, problem: 'no response' })], []],
  ['backup.location is not set on broker 1', [works, other({ location: null })], []],
  ['its brokers have no backup.location', [other({ location: null })], []],
  ['there is no leader to back up orders-3', [works], ['orders-3']],
  ['brokers upload to different locations: file:/backup, file:/copy', [works, other({ location: 'file:/copy' })], []],
  ['no broker is active', [], []],
])('it is not if %s', (why, brokers, leaderless) => {
  expect(whyNotSaved({ brokers, leaderless })).toContain(why);
});

it('prints one time while the backup works, and otherwise a line for each thing to do', () => {
  const askedMs = Date.parse('2026-03-31T08:00:10Z');
  expect(formatStatus({ askedMs, brokers: [works, other({ lagMs: 4000 })], leaderless: [] })).toBe(
    'the backup in file:/backup works, and is complete until 2026-03-31T08:00:04.000Z\n',
  );
  expect(
    formatStatus({ askedMs, brokers: [works, other({ problem: 'cannot save' })], leaderless: ['orders-3'] }),
  ).toMatch(/^the backup is incomplete\n {2}- broker 1: cannot save\n {2}- no leader: orders-3; .*elect-leader.*\n$/);
});

it('prints a row for each broker, with its state, lag and location', () => {
  const table = formatBrokers([
    { ...works, lagMs: 4000 },
    other({ problem: 'cannot save', lagMs: null }),
    other({ broker: 2, location: null, lagMs: null }),
  ]);
  expect(
    table
      .trimEnd()
      .split('\n')
      .map((row) => row.trim().split(/ {2,}/)),
  ).toEqual([
    ['BROKER', 'STATE', 'UNSAVED FOR', 'LOCATION'],
    ['0', 'works', '4s', 'file:/backup'],
    ['1', 'fails', '?', 'file:/backup'],
    ['2', 'no backup', '?'],
  ]);
});

it.each([
  ['draining', 1, []],
  ['draining', 2, [{ problem: 'no response' }]],
  ['draining', -1, [{ problem: 'no response' }]],
  ['active', 1, [{ problem: 'no response' }]],
])('reports the unreachable broker 2 that is %s, with the controller %i, as %j', async (status, controllerId, rows) => {
  const call = async (target: unknown): Promise<unknown> => {
    if (target === 'any') return { controllerId, brokers: [{ brokerId: 2, status, leaderCount: 0 }] };
    throw new CliError('CLI_FAILED', 'no response', { cause: new AggregateError([]) });
  };
  expect(await readBrokers({ user: undefined, call } as Parameters<typeof readBrokers>[0])).toMatchObject(rows);
});
