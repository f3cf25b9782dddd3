import { describe, expect, it } from 'vitest';
import { type Fate, type FileFault, filesOfRunningNode, runFileFault } from './simulation/file-faults.ts';
import { harms } from './simulation/harm.ts';

const lasting = await filesOfRunningNode();

const places: readonly Omit<FileFault, 'harm'>[] = [
  ...(['leader', 'follower', 'alone'] as const).flatMap((victim) => [
    ...lasting.flatMap((path) => [false, true].map((isBusy) => ({ victim, path, isBusy }))),
    { victim, path: '/raft/snapshot.tmp', isBusy: true },
  ]),
  { victim: 'leader', path: '/raft/peers-marks.tmp', isBusy: true },
  { victim: 'receiver', path: '/raft/snapshot.incoming', isBusy: false },
];

/** The log cannot be written again. Damage that changes no size of a segment or snapshot is found when it is read. */
function possibleFates({ path, harm }: FileFault): readonly Fate[] {
  if (path.endsWith('.log')) return harm === 'deleted' ? ['stopped'] : ['stopped', 'refused'];
  if (path.endsWith('log-checkpoint') && harm !== 'deleted') return ['healed', 'refused'];
  return path === '/raft/snapshot' && harm === 'altered' ? ['healed', 'refused'] : ['healed'];
}

it('a running node has an identity, a snapshot and a log', () => {
  expect(lasting).toEqual(
    expect.arrayContaining(['/raft/identity', '/raft/snapshot', expect.stringMatching(/\.log$/)]),
  );
});

describe.each(harms)('a file of a running node is %s', (harm) => {
  it.each(places)('$path of the $victim (busy: $isBusy)', async (place) => {
    const fault = { ...place, harm };
    expect(possibleFates(fault)).toContain(await runFileFault(fault));
  });
});
