import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { mapLinks } from '../../../../scripts/markdown.ts';
import { exportOf, pageOf, siteAddressOf } from '../../../../scripts/publication/addresses.ts';
import { checkLinks } from '../src/link-rules.ts';
import { readRepository } from '../src/read-repository.ts';
import { describeViolations } from '../src/repository.ts';
import { smallRepository } from './fixture.ts';

it('no document of this repository has a link that leads nowhere', () => {
  const repository = readRepository(join(import.meta.dirname, '../../../..'));
  expect(describeViolations(checkLinks(repository))).toEqual([]);
});

const forms = [
  '[title](a.md "b.md") [`code`](<b.md>) [![image](c.png)](d.md)',
  '[two',
  'lines](e.md) [reference][name] `[code](no.md)`',
  '',
  '[name]: f.md',
  '',
  '~~~',
  '[block](no.md)',
  '~~~',
].join('\n');

describe('Markdown', () => {
  const brokenIn = (text: string): string[] =>
    checkLinks(smallRepository({}, { documents: [{ path: 'page.md', text }] })).map(({ message }) => message);

  it('has its links checked in every form, and not its code', () => {
    const files = ['a.md', 'b.md', 'd.md', 'c.png', 'e.md', 'f.md'];
    expect(brokenIn(forms)).toEqual(files.map((file) => `${file} leads nowhere`));
  });

  it('numbers the anchors of repeated headings', () => {
    expect(brokenIn('# A\n# A\n[second](#a-1) [third](#a-2)')).toEqual(['#a-2 leads nowhere']);
  });

  it('links to an export only in the file that declares it', () => {
    const [declaring, passing] = ['packages/ground/src/index.ts', 'packages/left/src/index.ts'];
    const wrong = [`${declaring}#groun`, `${passing}#ground`, 'packages/ground/src/moved.ts#ground'];
    const text = [`${declaring}#ground`, ...wrong].map((url) => `[type](${url})`).join(' ');
    expect(brokenIn(text)).toEqual(wrong.map((url) => `${url} leads nowhere`));
  });

  it('has only its addresses changed for the site', () => {
    const expected = forms.replaceAll(/(?<=\(|<|: )[a-f]\.(md|png)/g, '/$&');
    expect(mapLinks(forms, (url) => `/${url}`)).toBe(expected);
    expect(mapLinks('See [a *test*](a.ts "name").', () => undefined)).toBe('See a *test*.');
  });
});

describe('the site', () => {
  it.each(['png', 'svg', 'webp'])('has the images in %s', (format) => {
    expect(pageOf(`docs/images/console.${format}`)).toBe(`images/console.${format}`);
  });

  it.each([
    ['docs/guides/queues.md', '../../packages/client/src/queues/queue.ts#Queue', 'client#Queue'],
    ['packages/log/README.md', 'src/log/log.ts#Log', 'log#Log'],
    ['docs/reference/api.md', '../../internal/tools/test-kit/src/start-broker.ts#TestBroker', 'testing#TestBroker'],
    ['packages/log/README.md', 'src/log/log.ts#L10', undefined],
    ['packages/log/README.md', 'src/log/log.ts', undefined],
  ])('takes a link of %s to %s for the export %s', (file, link, expected) => {
    expect(exportOf(file, link)).toBe(expected);
  });

  it('has the changelogs', () => {
    expect(siteAddressOf('docs/guides/upgrade.md', '../../apps/broker/CHANGELOG.md')).toBe('/changelogs/broker.md');
    expect(siteAddressOf('apps/broker/CHANGELOG.md', '../../packages/log/CHANGELOG.md')).toBe('/changelogs/log.md');
  });

  it('has generated pages in place of the sections of the API reference', () => {
    expect(siteAddressOf('docs/guides/queues.md', '../reference/api.md#client')).toBe('/api/client/');
  });
});
