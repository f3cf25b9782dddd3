import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isPublished } from '../../../../scripts/publication/addresses.ts';
import { toPublished } from '../../../../scripts/publication/published-texts.ts';
import { readTexts } from '../../../../scripts/publication/texts.ts';
import { checkUnpublished } from '../src/publication-rules.ts';
import { describeViolations } from '../src/repository.ts';
import { makeTestDirectory } from './temporary-directory.ts';

const root = join(import.meta.dirname, '../../../..');
const texts = readTexts(root);
const published = isPublished(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')));

describe.skipIf(published)('this repository (needs packages that are not published)', () => {
  it('leads no user to a registry, a site or a repository under our names', () => {
    expect(texts.map(({ path }) => path)).toEqual(
      expect.arrayContaining(['llms.txt', 'deploy/container/Dockerfile', 'packages/runtime/src/base/manual.ts']),
    );
    expect(describeViolations(checkUnpublished(texts))).toEqual([]);
  });

  it('is switched to the published names by one command', () => {
    const copy = makeTestDirectory();
    for (const { path, text } of texts.filter(({ text }) => /streambus/i.test(text))) {
      mkdirSync(dirname(join(copy, path)), { recursive: true });
      writeFileSync(join(copy, path), text);
    }
    const run = (): string =>
      execFileSync(process.execPath, [join(root, 'scripts/switch-to-published.ts')], { cwd: copy, encoding: 'utf8' });
    const read = (path: string): string => readFileSync(join(copy, path), 'utf8');

    expect(run()).toMatch(/^Changed \d+ files/);
    const workaround = /~\/streambus|packages are not published|\.md in the StreamBus repository|api\.md#/;
    const left = readTexts(copy).filter(({ text }) => workaround.test(text.replace(/^## From a clone\n.*?^## /ms, '')));
    expect(left.map(({ path }) => path)).toEqual([]);
    expect(read('docs/tutorials/job-queue.md')).toContain('\nnpm install streambus @streambus/client\n');
    expect(read('docs/guides/production.md')).toContain('`sudo npm install --global streambus`');
    expect(read('docs/guides/install.md')).toContain('install.mjs streambus @streambus/client');
    expect(read('docs/reference/commands.md')).toContain('\nhttps://streambus.github.io/streambus/contents\n');
    expect(read('packages/log/README.md')).toContain('(https://streambus.github.io/streambus/internals/formats/log)');
    expect(JSON.parse(read('packages/log/package.json')).repository.directory).toBe('packages/log');
    expect(run()).toBe('The texts are switched already.\n');
  });

  it('is not switched if a passage has changed', () => {
    expect(() => toPublished(texts.filter(({ path }) => path !== 'SECURITY.md'))).toThrow(
      /passages\.ts:\s+SECURITY\.md/,
    );
  });
});

describe('unpublished names, planted', () => {
  const violationsOf = (text: string): string[] => describeViolations(checkUnpublished([{ path: 'page.md', text }]));

  it.each([
    'npm install streambus',
    'Run `sudo npm install --global streambus@1.2.3`.',
    'npm i -D pg @streambus/outbox',
    'pnpm add @streambus/client',
    'yarn global add streambus',
    'overrides: { kafkajs: "npm:@streambus/kafkajs" }',
    'npx --yes streambus dev',
    'npx streambus dev\nnode ~/streambus/scripts/install.mjs streambus',
    'node ~/streambus/scripts/install.mjs @streambus/client\nnpx streambus dev',
    'ARG PACKAGE=streambus',
    'image: streambus\nbuild: .',
    'docker run ghcr.io/streambus/streambus',
    '[manual](https://streambus.github.io/streambus/)',
    'git clone git@github.com:streambus/streambus.git',
  ])('finds %j', (text) => {
    expect(violationsOf(text)).toEqual([expect.stringMatching(/^page\.md:\d: .* \[publication\]$/)]);
  });

  it.each([
    'npm install --global ./streambus.tgz',
    'npm install streambus-client.tgz',
    'npm install kafkajs # for streambus',
    'node ~/streambus/scripts/install.mjs kafkajs@npm:@streambus/kafkajs',
    'node ~/streambus/scripts/install.mjs streambus\nnpx streambus dev',
    'npx vitest run --project @streambus/settings',
    'image: streambus\npull_policy: never',
  ])('allows %j', (text) => {
    expect(violationsOf(text)).toEqual([]);
  });
});
