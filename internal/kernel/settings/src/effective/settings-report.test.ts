import type { LogFields } from '@streambus/runtime';
import { silentLogger } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { assignmentsLayer } from '../configuration/layers.ts';
import { makeBrokerConfig, resolveConfig } from '../configuration/resolve.ts';
import type { BrokerConfigEntry, SourcedValue } from './broker-configs.ts';
import { reportSettings } from './settings-report.ts';

type Line = readonly [level: string, message: string, fields: LogFields];

function report(config: Parameters<typeof reportSettings>[0], ...settings: readonly BrokerConfigEntry[]): Line[] {
  const lines: Line[] = [];
  const say = (level: string) => (fields: LogFields, message: string) => void lines.push([level, message, fields]);
  reportSettings(config, settings, { ...silentLogger, info: say('info'), warn: say('warn') });
  return lines;
}

const entry = (name: string, value: Omit<SourcedValue, 'name'>): BrokerConfigEntry => ({
  name,
  values: [{ name, ...value }],
  type: 'long',
  documentation: '',
  isDynamic: true,
  isImplied: false,
});

it('logs settings that differ from the default, and changes at runtime with the command that undoes them', () => {
  const { config } = resolveConfig([assignmentsLayer(['node.id=3', 'log.retention.ms=80000'])]);
  const retention = entry('log.retention.ms', { value: '60000', source: 'dynamicBroker' });
  const throttle = entry('follower.replication.throttled.rate', { value: '5', source: 'dynamicCluster' });
  const unchanged = entry('num.partitions', { value: '1', source: 'default' });
  const lines = report(config, retention, throttle, unchanged);
  expect(lines.map(([level, message]) => [level, message])).toEqual([
    ['info', 'settings that differ from the defaults'],
    [
      'warn',
      'log.retention.ms is 60000 instead of 80000 (--set log.retention.ms), because it was changed at runtime; to undo the change, run "streambus cluster settings --unset log.retention.ms --broker 3"',
    ],
    [
      'info',
      'follower.replication.throttled.rate is 5, because it was changed at runtime; to undo the change, run "streambus cluster settings --unset follower.replication.throttled.rate"',
    ],
  ]);
  expect(lines[0]?.[2]).toEqual({
    settings: { 'node.id': '3 (--set node.id)', 'log.retention.ms': '80000 (--set log.retention.ms)' },
  });
});

it('logs neither defaults nor unknown settings, which may be secrets', () => {
  const secret = entry('my.plugin.password', { value: 'hunter2', source: 'dynamicCluster' });
  expect(report(makeBrokerConfig(), { ...secret, type: undefined })).toEqual([]);
});

it("does not suggest undoing the controller's own setting", () => {
  expect(report(makeBrokerConfig(), entry('balance.share.given', { value: 'true', source: 'dynamicBroker' }))).toEqual(
    [],
  );
});
