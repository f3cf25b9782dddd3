import { getEventListeners } from 'node:events';
import { logIndex, nodeId } from '@streambus/raft';
import { createRecordingLogger } from '@streambus/runtime/testing';
import type { PeerFailure } from '@streambus/transport';
import { describe, expect, it, vi } from 'vitest';
import { members, showError } from '../../test/fixtures/values.ts';
import { ConditionWaiters } from './condition-waiters.ts';
import { FoundingGuard, type FoundingGuardDependencies } from './founding-guard.ts';
import { RemovalWatch } from './removal-watch.ts';

describe('the founding guard', () => {
  const failure = (kind: string) => ({ failure: kind, detail: '', address: { host: 'b', port: 2 } }) as PeerFailure;
  const create = (given: Partial<FoundingGuardDependencies>) =>
    new FoundingGuard({
      self: nodeId(1),
      isAloneByDefault: false,
      needsAll: true,
      firstVoters: [1, 2, 3],
      directory: '/raft',
      lastIndex: () => 1,
      isNew: (id) => id === 2,
      term: () => 0,
      failures: () => new Map([[nodeId(2), failure('refused')]]),
      logger: createRecordingLogger(),
      report: () => {},
      ...given,
    });
  const alone = { isAloneByDefault: true, needsAll: false, firstVoters: [1] };
  const throws = (act: () => void): boolean => {
    try {
      act();
      return false;
    } catch (error) {
      expect(showError(error)).toBe('IDENTITY_MISMATCH rejected');
      return true;
    }
  };

  it.each<[string, Partial<FoundingGuardDependencies>, string]>([
    ['a founder with a peer that is not new', {}, 'abstains yieldsToForeign'],
    ['a founder among new peers', { firstVoters: [1, 2] }, ''],
    ['a founder that needs only a majority', { needsAll: false }, ''],
    ['a joining node', { firstVoters: [] }, 'abstains'],
    ['a node with entries', { lastIndex: () => 2 }, 'establishedAlone established'],
    ['a node that is alone by default', alone, 'yieldsToForeign yieldsToRefusal warns'],
    ['that node in its first term', { ...alone, term: () => 1, lastIndex: () => 2 }, 'established warns'],
    ['that node without failed peers', { ...alone, term: () => 1, failures: () => new Map() }, ''],
    ['that node in a later term', { ...alone, term: () => 2 }, ''],
  ])('classifies %s', (_, given, expected) => {
    const logger = createRecordingLogger();
    const report = vi.fn();
    const guard = create({ ...given, logger, report });
    guard.onLeading();
    guard.onConnectFailed(nodeId(2), failure('refused'));
    const found = {
      abstains: guard.abstains,
      yieldsToForeign: throws(() => guard.onForeign(nodeId(2), [2], [1])),
      yieldsToRefusal: throws(() => guard.onConnectFailed(nodeId(2), failure('certificate'))),
      establishedAlone: guard.isEstablished(members([1])),
      established: guard.isEstablished(members([1, 2])),
      warns: logger.lines.length > 0,
    };
    expect(
      Object.entries(found)
        .flatMap(([name, holds]) => (holds ? name : []))
        .join(' '),
    ).toBe(expected);
    expect(report).toHaveBeenCalledTimes(found.yieldsToForeign ? 0 : 1);
  });

  it.each([
    'malformed',
    'version',
    'wrong-cluster',
    'unknown-node',
    'wrong-node',
    'duplicate-node',
    'certificate-name',
    'tls',
  ])('founds no cluster by default beside a peer that refuses with %s', (kind) => {
    expect(throws(() => create(alone).onConnectFailed(nodeId(2), failure(kind)))).toBe(true);
  });
});

it.each([
  ['a member', members([1, 2]), [], false, []],
  ['a learner', members([2], [1]), [], false, []],
  ['an outgoing voter', members([2], [], [1]), [], false, []],
  ['a joining node', members([]), [], false, []],
  ['a member that is told of an applied entry', members([1, 2]), [5], false, []],
  ['a member that is told of a later entry', members([1, 2]), [6, 4], false, [6]],
  ['a removed follower', members([2]), [4], false, [5]],
  ['a removed leader', members([2]), [], true, []],
])('the removal watch classifies %s', (_, confState, told, isLeader, expected) => {
  const removed: number[] = [];
  const watch = new RemovalWatch({
    self: nodeId(1),
    applied: () => logIndex(5),
    members: () => confState,
    isLeader: () => isLeader,
    timeoutTicks: 1,
    onRemoved: (index) => removed.push(index),
  });
  for (const index of told) watch.onTold(logIndex(index));
  for (const _ of [1, 2, 3]) watch.onTick();
  expect(removed).toEqual(expected);
  watch.onLeader();
  watch.onTick();
  expect(watch.isRemoved).toBe(false);
});

it('a wait for a condition ends at a tick or with an aborted signal, and leaves nothing behind', async () => {
  const waiters = new ConditionWaiters();
  const { signal } = new AbortController();
  let checks = 0;
  const waiting = waiters.wait({ isMet: () => ++checks > 1 }, signal);
  waiters.onTick();
  expect(checks).toBe(2);
  await waiting;
  waiters.look();
  expect([checks, getEventListeners(signal, 'abort')]).toEqual([2, []]);
  await waiters.wait({ isMet: () => true }, AbortSignal.abort());
  await expect(waiters.wait({ isMet: () => false }, AbortSignal.abort('why'))).rejects.toMatchObject({ cause: 'why' });
});
