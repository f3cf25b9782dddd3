import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { configKeys, flagOf } from '@streambus/settings';
import { describe, expect, it } from 'vitest';
import { makeDirectory, runCli } from './cli-process.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((name) =>
  /^(?!internals).*\.md$/.test(name),
);

/** The blocks of a language in a page. */
const blocksOf = (path: string, language: string): readonly string[] =>
  [...read(path).matchAll(new RegExp(`^ *\`\`\`${language}\n([\\s\\S]*?)^ *\`\`\``, 'gm'))].map(
    (match) => match[1] ?? '',
  );

/** Options by command, such as `cluster add`, of every `streambus` in the manual's shell blocks. */
function shownCommands(): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  const files = ['README.md', 'apps/broker/README.md', ...pages.map((name) => `docs/${name}`)];
  const text = files.flatMap((path) => blocksOf(path, 'sh')).join('\n');
  const lines = text.replaceAll('\\\n', ' ').replaceAll(/ #.*$/gm, '');
  for (const [, call = ''] of lines.matchAll(/(?:^|[|(] *|npx )streambus ([^|\n]*)/gm)) {
    const [command = '', second = ''] = call.trim().split(/\s+/);
    const name = [
      'topics',
      'groups',
      'cluster',
      'certs',
      'users',
      'acls',
      'quotas',
      'transactions',
      'schemas',
      'mirror',
      'backup',
      'delayed',
      'records',
      'dead-letters',
      'schedules',
    ].includes(command)
      ? `${command} ${second}`
      : command;
    const options = found.get(name) ?? new Set();
    for (const [option] of call.matchAll(/--[a-z][\w-]*/g)) options.add(option);
    found.set(name, options);
  }
  return found;
}

describe('the manual', () => {
  it('has all pages for users in its table of contents', () => {
    const contents = read('docs/README.md');
    expect(pages.filter((name) => name !== 'README.md' && !contents.includes(`](${name})`))).toEqual([]);
  });

  it.each(['docs/internals', 'docs/internals/formats'])('has an index of all pages in %s', (directory) => {
    const names = readdirSync(join(root, directory)).filter((name) => /^[a-z].*\.md$/.test(name));
    expect(names.filter((name) => !read(`${directory}/README.md`).includes(`](${name})`))).toEqual([]);
  });

  it.each([...shownCommands()])('shows options that streambus %s has', async (command, options) => {
    const { code, stdout } = await runCli([...command.split(' '), '--help']);
    expect(code).toBe(0);
    // Help shows the flags of only the most common settings.
    const settings = stdout.includes('--node-id') ? configKeys.map(flagOf).join(' ') : '';
    expect([...options].filter((option) => !new RegExp(`${option}\\b`).test(stdout + settings))).toEqual([]);
  });

  it('has a configuration file for production that is accepted', async () => {
    using directory = makeDirectory();
    const file = join(directory.path, 'broker.json');
    writeFileSync(file, blocksOf('docs/guides/production.md', 'json')[0] ?? '');
    const { code, stdout, stderr } = await runCli(['config', '--config', file]);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(/^min\.insync\.replicas +2 /m);
  });
});

/** All source text of the product. */
function sources(): string {
  const directories = ['packages', 'internal/kernel', 'internal/services', 'internal/tools', 'apps'].flatMap((group) =>
    readdirSync(join(root, group)).map((name) => `${group}/${name}/src`),
  );
  return directories
    .flatMap((directory) =>
      readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
        .map((name) => read(`${directory}/${name}`)),
    )
    .join('\n');
}

describe('docs/reference/troubleshooting.md', () => {
  /** Messages in headings and in the first column of tables; `…` and numbers stand for anything. */
  const messages = [...read('docs/reference/troubleshooting.md').matchAll(/^(?:### |\| )`([^`]+)`/gm)].map(
    (match) => match[1] ?? '',
  );
  const text = sources();

  it.each(messages)('explains a message of the product: %s', (message) => {
    const parts = message
      .split(/…|\d+/)
      .filter((part) => part !== '')
      .map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'));
    expect(new RegExp(parts.join('[^\\n]*?')).test(text), 'it is in the sources').toBe(true);
  });
});
