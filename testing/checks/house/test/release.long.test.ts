import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { checkPackages } from '../src/package-rules.ts';
import { readRepository } from '../src/read-repository.ts';
import { describeViolations, type Manifest } from '../src/repository.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const summary = 'The rehearsed change.';

/** What a release did to a package. */
interface Released {
  readonly bump: string;
  /** Whether its changelog has the text of the changeset. */
  readonly isDescribed: boolean;
}

const described = (bump: string): Released => ({ bump, isDescribed: true });

describe('npm run changeset -- version', () => {
  const repository = readRepository(root);

  /** Releases a copy of the manifests, checks the result against the repository's rules, and returns the released packages. */
  function rehearse(changesets: Readonly<Record<string, string>>): Record<string, Released> {
    using copy = mkdtempDisposableSync(join(tmpdir(), 'release-'));
    const manifests = repository.packages.map(({ directory }) => `${directory}/package.json`);
    for (const file of ['package.json', 'pnpm-workspace.yaml', '.changeset/config.json', ...manifests]) {
      cpSync(join(root, file), join(copy.path, file));
    }
    for (const [name, text] of Object.entries(changesets)) writeFileSync(join(copy.path, '.changeset', name), text);
    const script = `${repository.rootManifest.scripts?.['changeset']}`.split(' ').slice(-1);
    const args = [...script.map((file) => join(root, file)), 'version'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: copy.path, encoding: 'utf8' });
    if (status !== 0) throw new Error(stdout + stderr);
    expect(readdirSync(join(copy.path, '.changeset'))).toEqual(['config.json']);
    return checkRelease(copy.path);
  }

  function checkRelease(copy: string): Record<string, Released> {
    const released: Record<string, Released> = {};
    const packages = repository.packages.map((pkg) => {
      const manifest: Manifest = JSON.parse(readFileSync(join(copy, pkg.directory, 'package.json'), 'utf8'));
      const changelog = join(copy, pkg.directory, 'CHANGELOG.md');
      if (existsSync(changelog)) {
        const text = readFileSync(changelog, 'utf8');
        expect(manifest.version).not.toBe(pkg.manifest.version);
        expect(text).not.toContain('Behavior: unchanged.');
        expect(text).toMatch(
          new RegExp(`^# ${manifest.name}\n\n## ${manifest.version} - \\d{4}-\\d\\d-\\d\\d\n\n### `),
        );
        const bump = `${manifest.version}`.endsWith('.0') ? 'Minor' : 'Patch';
        released[manifest.name] = { bump, isDescribed: text.includes(summary) };
      }
      return { ...pkg, manifest };
    });
    expect(describeViolations(checkPackages({ ...repository, packages, decisions: [] }))).toEqual([]);
    // With a range that the new version does not fit, pnpm would look for the package in the registry.
    const versions = new Map(packages.map(({ manifest }) => [manifest.name, `^${manifest.version}`]));
    const staleRanges = packages.flatMap(({ manifest }) =>
      Object.entries({ ...manifest.dependencies, ...manifest.devDependencies })
        .filter(([name, range]) => !range.startsWith('workspace:') && (versions.get(name) ?? range) !== range)
        .map(([name, range]) => `${manifest.name}: ${name} ${range}`),
    );
    expect(staleRanges).toEqual([]);
    return released;
  }

  /** A safety fix, which the bundles repeat. */
  const rehearseChange = (...lines: readonly string[]): Record<string, Released> =>
    rehearse({ 'change.md': `---\n${lines.join('\n')}\n---\n\nSafety: ${summary}\n\nBehavior: unchanged.\n` });

  it('releases a patched library with its dependents and the broker', () => {
    expect(rehearseChange('"@streambus/transport": patch')).toEqual({
      '@streambus/transport': described('Patch'),
      '@streambus/raft-node': { bump: 'Patch', isDescribed: false },
      streambus: described('Patch'),
    });
  });

  it('releases every bundle that contains a library with a new minor version', () => {
    expect(rehearseChange('"@streambus/metadata": minor', '"@streambus/runtime": minor')).toMatchObject({
      '@streambus/metadata': described('Minor'),
      '@streambus/runtime': described('Minor'),
      '@streambus/security': { bump: 'Minor', isDescribed: false },
      '@streambus/client': described('Patch'),
      '@streambus/kafkajs': described('Patch'),
      '@streambus/outbox': described('Patch'),
      streambus: described('Patch'),
    });
  });

  it('releases the broker in place of a private package, also one that it contains indirectly', () => {
    expect(rehearseChange('"@streambus/filter": minor', '"streambus": patch')).toEqual({
      streambus: described('Minor'),
    });
  });

  it("leaves a library's other changes to its own changelog", () => {
    expect(rehearse({ 'change.md': `---\n"@streambus/transport": patch\n---\n\n${summary}\n` })).toMatchObject({
      '@streambus/transport': described('Patch'),
      streambus: { bump: 'Patch', isDescribed: false },
    });
  });

  it('refuses a misspelled package', () => {
    expect(() => rehearseChange('"@streambus/transprot": patch')).toThrow('@streambus/transprot');
  });

  it('accepts the changesets that wait for the next release', () => {
    const names = readdirSync(join(root, '.changeset')).filter((name) => name.endsWith('.md'));
    const waiting = names.map((name) => [name, readFileSync(join(root, '.changeset', name), 'utf8')]);
    // Right after a release none is waiting, which changesets would refuse.
    const released = rehearse({
      ...Object.fromEntries(waiting),
      'one-more.md': `---\nstreambus: patch\n---\n${summary}`,
    });
    expect(released['streambus']?.isDescribed).toBe(true);
  });
});
