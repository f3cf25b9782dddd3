import { describe, expect, it } from 'vitest';
import { entriesOf, withRelease } from '../../../../scripts/changelog.ts';
import { checkChangesets } from '../src/changeset-rules.ts';
import { describeViolations } from '../src/repository.ts';
import { smallRepository } from './fixture.ts';

describe('the last line of a changeset', () => {
  const violationsOf = (ending: string): string[] => {
    const changesets = [{ path: '.changeset/a.md', text: `---\nstreambus: patch\n---\n\nText.\n\n${ending}\n` }];
    return describeViolations(checkChangesets({ ...smallRepository(), changesets }));
  };

  it.each(['Behavior: unchanged.', 'Restores: retries, as in 0.1.0.', 'Wrong result: a lost job.', 'Hole: a leak.'])(
    'may be %j',
    (ending) => expect(violationsOf(ending)).toEqual([]),
  );

  it.each(['', 'Behavior: changed.', 'Hole:', 'Hole: <the security hole that it closes>', 'Hole: a leak.\nMore.'])(
    'must not be %j',
    (ending) =>
      expect(violationsOf(ending)).toEqual([expect.stringMatching(/^\.changeset\/a\.md: .*Wrong result: </s)]),
  );
});

describe('the entries of a changeset', () => {
  it.each([
    ['Behavior: unchanged.', true, 'Added', undefined],
    ['Behavior: unchanged.', false, 'Changed', undefined],
    ['Wrong result: a stall.', true, 'Fixed', '_Before:_ a stall.'],
    ['Restores: retries.', true, 'Fixed', '_Compatibility with earlier releases:_ retries.'],
    ['Hole: a leak.', false, 'Security', '_Before:_ a leak.'],
  ])('without a label, follow from %j and from whether it is a feature (%s)', (last, isFeature, section, reason) => {
    expect(entriesOf(`Text.\n\n${last}`, isFeature)).toEqual([{ section, text: 'Text.', reason }]);
  });

  it('begin at each label, and the last one has the reason', () => {
    expect(entriesOf('Added (Jobs): One.\nMore.\n\nSafety: Two.\n\nWrong result: a loss.', true)).toEqual([
      { section: 'Added', subject: 'Jobs', text: 'One.\nMore.' },
      { section: 'Safety', text: 'Two.', reason: '_Before:_ a loss.' },
    ]);
  });
});

it('a release is dated, begins with the steps of an upgrade, security and safety, and repeats only those of a bundled package', () => {
  const entries = entriesOf(
    'Fixed: A.\nAdded: B.\nAdded (Jobs): C:\n- c\nChanged: D.\nBefore you upgrade: U.\nSecurity: E.\nHole: a leak.',
    true,
  );
  const bundledEntries = entriesOf('Added: F.\nSafety: H.\nSafety: G.\nWrong result: a loss.', true);
  const updated = [{ name: 'log', version: '1.0.1', changelog: '../log/CHANGELOG.md', bundledEntries }];
  const release = { version: '1.1.0', date: '2030-01-02', entries, updated };
  expect(withRelease('# app\n\n## 1.0.0\n\nFirst.\n', release).split('\n\n')).toEqual([
    ...['# app', '## 1.1.0 - 2030-01-02'],
    ...['### Before you upgrade', '- U.'],
    ...['### Security', '- E.', '  _Before:_ a leak.'],
    ...['### Safety', '- **Fixes in `log`, which this package contains:**\n  - H.\n  - G.', '    _Before:_ a loss.'],
    ...['### Changed', '- D.'],
    ...['### Added', '- **Jobs:** C:\n  - c\n- B.'],
    ...['### Fixed', '- A.'],
    ...['### Updated packages', '- [log 1.0.1](../log/CHANGELOG.md)'],
    ...['## 1.0.0', 'First.\n'],
  ]);
});
