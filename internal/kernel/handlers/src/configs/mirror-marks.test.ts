import type { ConfigChange } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { remoteSettingsAtRisk, requireNotCopied, withoutMarks } from './mirror-marks.ts';

const set = (key: string, value: string) => ({ operation: 'set', key, value }) as const;

it('replaces the settings of a copy without writing those of its mirror, which may have changed', () => {
  const present = new Map([
    ['mirror.name', 'old'],
    ['retention.ms', '1000'],
    ['segment.ms', '1000'],
    ['streambus.mirror.transactions', '0:3'],
  ]);
  const wanted = { replace: true, changes: [set('mirror.name', 'old'), set('retention.ms', '2000')] };
  expect(withoutMarks(wanted, present)).toEqual({
    replace: false,
    changes: [{ operation: 'delete', key: 'segment.ms' }, set('retention.ms', '2000')],
  });
});

it('replaces all settings of another topic', () => {
  const wanted = { replace: true, changes: [set('retention.ms', '2000')] };
  expect(withoutMarks(wanted, new Map([['segment.ms', '1000']]))).toEqual(wanted);
});

it('refuses only the changes that a mirror would undo', () => {
  const copy = { 'mirror.name': 'spare', 'streambus.mirror.parts': 'acls,settings;*', 'retention.ms': '1000' };
  const change = (configs: Record<string, string>, one: ConfigChange) => () =>
    requireNotCopied('mails', { replace: false, changes: [one] }, new Map(Object.entries(configs)));
  const pause = set('streambus.queue.paused', 'true');
  expect(change(copy, pause)).toThrow('streambus.queue.paused of mails is read-only while the mirror spare copies it');
  expect(change(copy, { operation: 'delete', key: 'retention.ms' })).toThrow('read-only');
  expect(change(copy, set('retention.ms', '1000'))).not.toThrow();
  expect(change(copy, set('leader.replication.throttled.replicas', '*'))).not.toThrow();
  expect(change(copy, set('local.retention.ms', '1000'))).not.toThrow();
  expect(change({ ...copy, 'streambus.mirror.parts': 'acls;settings' }, pause)).not.toThrow();
  // The list of parts remains after a stop.
  expect(change({ ...copy, 'mirror.name': '' }, pause)).not.toThrow();
});

it('names the settings of remote storage that a mirror of everything may undo, and refuses none', () => {
  const copyOf = (parts: string) =>
    new Map(
      Object.entries({ 'mirror.name': 'spare', 'streambus.mirror.parts': parts, 'remote.storage.enable': 'true' }),
    );
  const changes = [
    set('local.retention.ms', '1000'),
    set('remote.storage.enable', 'true'),
    set('remote.log.delete.on.disable', 'true'),
  ];
  const wanted = { replace: false, changes };
  expect(remoteSettingsAtRisk(wanted, copyOf('settings,all;*'))).toEqual(['local.retention.ms']);
  expect(remoteSettingsAtRisk(wanted, copyOf('settings;*'))).toEqual([]);
  expect(() => requireNotCopied('mails', wanted, copyOf('settings,all;*'))).not.toThrow();
});

it('keeps the protection of a copy when its settings are replaced, and lets an operator lift it', () => {
  const key = 'streambus.deletion.protection';
  const present = new Map([
    ['mirror.name', 'spare'],
    ['streambus.mirror.parts', 'settings;*'],
    [key, 'true'],
  ]);
  expect(withoutMarks({ replace: true, changes: [] }, present)).toEqual({ replace: false, changes: [] });
  const setFalse = (name: string) => () =>
    requireNotCopied('orders', { replace: false, changes: [{ operation: 'set', key: name, value: 'false' }] }, present);
  expect(setFalse(key)).not.toThrow();
  expect(setFalse('preallocate')).toThrow('read-only');
});
