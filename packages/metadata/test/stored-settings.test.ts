import {
  type ConfigChange,
  copiedOffsetsKey,
  copiedOffsetsOf,
  formatCopiedOffsets,
  formatRestoreLoss,
  isBeforeTruncation,
  type MetadataCommand,
  refusedSettings,
  restoreLossesKey,
  restoreLossesOf,
  supportedFeatures,
  tryCommand,
} from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { codeOf, configure, createTopic, endpoints, identity, run, setting, topicId, topicOf } from './cluster.ts';
import { fullState, resourceKinds, smallState } from './full-state.ts';

describe('a change of settings', () => {
  it.each([
    { kind: 'configureTopic', name: 't' },
    { kind: 'configureResource', resource: 'mirror', name: 'm' },
  ] as const)('by $kind needs every expected value, where an empty one means absent', (target) => {
    const state = run(smallState(), { ...target, changes: [setting('a', '1')] });
    const codeIf = (expected: Record<string, string>) =>
      codeOf(state, { ...target, changes: [setting('a', '2')], replace: true, expected });
    expect(codeIf({ a: '1', b: '' })).toBe('applied');
    for (const expected of [{ a: '2' }, { a: '' }, { a: '1', b: '1' }]) expect(codeIf(expected)).toBe('STALE_CONFIG');
  });

  it.each(resourceKinds)('of a %s keeps the others unless it replaces them', (resource) => {
    const after = (fields: object) =>
      run(fullState(), {
        kind: 'configureResource',
        resource,
        name: 'one',
        changes: [setting('c', '1')],
        ...fields,
      }).resourceConfigs[resource].get('one')?.size;
    expect([{}, { replace: true }, { replace: true, changes: [] }].map(after)).toEqual([3, 1, undefined]);
  });

  it('of a broker concerns only that broker, and outlasts its restart', () => {
    const register = (start: number): MetadataCommand => ({
      kind: 'registerBroker',
      ...identity(0, start),
      endpoints,
      supportedFeatures,
    });
    const set = (key: string) => ({ kind: 'configureBroker', brokerId: 0, changes: [setting(key, '1')] }) as const;
    expect(codeOf(fullState(), set('x'))).toBe('UNKNOWN_BROKER');
    const state = run(fullState(), register(1), set('x'), { ...set('z'), replace: true }, set('y'), register(2));
    expect([...(state.brokers.get(0)?.configs.keys() ?? [])]).toEqual(['y', 'z']);
    expect([...state.clusterConfigs.keys()]).toEqual(['a', 'b']);
  });

  it('appends only new members to a list', () => {
    const changes = [setting('l', 'a, b'), { operation: 'append', key: 'l', value: 'b, c,' }] as const;
    expect(topicOf(run(smallState(), { kind: 'configureTopic', name: 't', changes }), 't').configs.get('l')).toBe(
      'a,b,c',
    );
  });

  it.each<[string, valid: string[], invalid: string[]]>([
    ['min.insync.replicas', ['1', ' +2 ', '2147483647'], ['0', '2147483648', '1.5', 'x1']],
    ['retention.ms', ['-1', '9223372036854775807'], ['-2', '9223372036854775808']],
    ['min.cleanable.dirty.ratio', ['0', '1', '.5', '1e-1'], ['-0.1', '1.1', '']],
    ['preallocate', [' TRUE ', 'false'], ['yes']],
    ['streambus.flush', ['acked', 'interval', 'os'], ['OS']],
    ['cleanup.policy', ['compact, delete'], ['', 'delete,delete', 'delete,x']],
    ['max.compaction.lag.ms', ['6'], ['5']],
  ])('of %s follows the rules of the first version below level 2', (key, valid, invalid) => {
    const state = run(smallState(1), configure('t', 'min.compaction.lag.ms', '6'));
    expect([...valid, ...invalid].filter((value) => codeOf(state, configure('t', key, value)) === 'applied')).toEqual(
      valid,
    );
  });

  it('subtracts only from lists below level 2', () => {
    const changes = [setting('retention.ms', '1'), { operation: 'subtract', key: 'retention.ms', value: '2' }] as const;
    expect(codeOf(smallState(1), { kind: 'configureTopic', name: 't', changes })).toBe('INVALID_CONFIG');
  });
});

describe('the check before a proposal', () => {
  it('refuses invalid settings of a new topic, after other errors', () => {
    const results = ['u', 't', '.'].map((name) =>
      tryCommand(smallState(), { ...createTopic(name, 2, [[1]]), configs: { 'retention.ms': 'x' } }),
    );
    expect(results).toMatchObject(
      ['INVALID_CONFIG', 'TOPIC_EXISTS', 'INVALID_TOPIC_NAME'].map((code) => ({ version: 2, refusal: { code } })),
    );
  });

  it('validates the value that results for the named broker', () => {
    const key = 'log.cleanup.policy';
    const state = run(smallState(), { kind: 'configureBroker', brokerId: 1, changes: [setting(key, 'unknown')] });
    const isRefused = (fields: object, change: ConfigChange = { operation: 'append', key, value: 'compact' }) =>
      refusedSettings(state, { kind: 'configureBroker', changes: [change], ...fields }) !== undefined;
    expect(isRefused({ brokerId: 1 })).toBe(true);
    for (const fields of [{}, { brokerId: 2 }, { brokerId: 1, replace: true }]) expect(isRefused(fields)).toBe(false);
    expect(isRefused({}, { operation: 'append', key, value: 'compact, ' })).toBe(true);
    expect(isRefused({}, { operation: 'subtract', key, value: 'compact, ' })).toBe(false);
    expect(isRefused({}, { operation: 'delete', key })).toBe(false);
  });

  it('leaves an unknown topic to the state machine, which may be ahead', () => {
    expect(refusedSettings(smallState(), configure('new', 'retention.ms', '1'))).toBeUndefined();
  });
});

describe('what mirrors store in topic settings', () => {
  it('has the copied offsets in a fixed format', () => {
    const read = (text: string) => copiedOffsetsOf(new Map([[copiedOffsetsKey, text]]));
    const copied = { topicId: topicId(1), ends: [10, 0, 345] };
    expect(formatCopiedOffsets(copied)).toBe(`${topicId(1)} 10,0,345`);
    expect(read(formatCopiedOffsets(copied))).toEqual(copied);
    for (const text of ['', 'id', 'id 1,', 'id -1', 'an id 1']) expect(read(text)).toBeUndefined();
    expect(copiedOffsetsOf(new Map())).toBeUndefined();
  });

  it('has the losses of restores in a fixed format', () => {
    const losses = [0, 12].map((partition) => ({ partition, fromOffset: 34, toOffset: 56 }));
    expect(losses.map(formatRestoreLoss)).toEqual(['0:34:56', '12:34:56']);
    expect(restoreLossesOf(new Map([[restoreLossesKey, '0:34:56,12:34:56']]))).toEqual(losses);
    expect(restoreLossesOf(new Map())).toEqual([]);
  });

  it('shows a failback that has not truncated yet', () => {
    const has = (...keys: string[]) => isBeforeTruncation(new Map(keys.map((key) => [key, 'x'])));
    const both = ['mirror.name', 'streambus.mirror.copied'];
    expect([has(...both), has(...both, 'streambus.mirror.state'), ...both.map((key) => has(key))]).toEqual([
      true,
      false,
      false,
      false,
    ]);
  });
});
