import { expect, it } from 'vitest';
import { CliError } from '../../base/errors.ts';
import { formatBackups, readBackups } from '../../client/backup-status.ts';
import { UnknownRequestError } from '../../client/endpoint.ts';
import type { CommandTransport } from '../../client/transport.ts';
import { describeRisk, describeUnsaved, resolveBackup } from './deletion-backup.ts';

const working = { location: 'file:/backup', problem: null, sinceMs: -1 };
const failing = { ...working, problem: 'cannot save', sinceMs: 1 };
const starting = { ...working, problem: 'is still checking' };
const none = { ...working, location: null };

/** Responds in order. Undefined is a refusal. */
function transportOf(...responses: (object | undefined)[]): CommandTransport {
  const call = async () => responses.shift() ?? Promise.reject(new CliError('CLI_FAILED', 'denied'));
  return { user: undefined, call: call as CommandTransport['call'] };
}

it.each([
  [[working, working], 1, /^$/, /^$/],
  [[none, none], 1, /has no backup, so/, /^$/],
  [[working, failing], 1, /may be lost.*broker 2: cannot save/, /broker 2: cannot save \[SB_BACKUP_FAILING/],
  [[working, none], 1, /may be lost.*no backup.location/, /SB_BACKUP_FAILING/],
  [[working, starting], 1, /unknown.*still checking/, /^the backup of broker 2 is still checking\n$/],
  [[none, undefined], 1, /unknown.*broker 2/, /^$/],
  [[working, working], -1, /unknown.*no leader of t-0/, /^$/],
])('describes the backups %j with the leader %i', async (responses, leader, risk, status) => {
  const backups = await readBackups(transportOf(...responses), [1, 2]);
  expect(describeRisk(backups, [{ topic: 't', partition: 0, leader }]) ?? '').toMatch(risk);
  expect(formatBackups(backups)).toMatch(status);
});

it.each([
  ['saved', undefined, /^$/],
  ['unsaved', working, /may lack the newest records of t/],
  ['', none, /^$/],
  ['', working, /unknown/],
  ['', undefined, /unknown/],
])('after a deletion that reports %j, with the backup %j, warns %s', async (reported, response, warning) => {
  expect(describeUnsaved(await resolveBackup(transportOf(response), reported), ['t']) ?? '').toMatch(warning);
});

it('says nothing of a backup after a deletion on a broker that does not know backups', async () => {
  const call = () => Promise.reject(new UnknownRequestError('CLI_FAILED', 'does not know this request'));
  expect(describeUnsaved(await resolveBackup({ user: undefined, call }, ''), ['t'])).toBeUndefined();
});
