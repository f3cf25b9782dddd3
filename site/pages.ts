import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { mapLinks } from '../scripts/markdown.ts';
import { exportOf, pageOf, repositoryUrl, siteAddressOf, siteUrl, urlOf } from '../scripts/publication/addresses.ts';
import { type ApiPages, indexOf } from './api.ts';
import { published } from './published.ts';

/** Copies the manual to `target`, with links that lead to pages of the site or to the repository. */
export function copyPages(root: string, target: string, apiPages: ApiPages): void {
  const listed = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: root });
  for (const file of listed.toString().split('\n')) {
    const page = pageOf(file);
    // Git still lists a file whose removal is not committed.
    if (page === undefined || !existsSync(join(root, file))) continue;
    mkdirSync(dirname(join(target, page)), { recursive: true });
    if (file.endsWith('.md'))
      writeFileSync(join(target, page), toPage(file, readFileSync(join(root, file), 'utf8'), apiPages));
    else copyFileSync(join(root, file), join(target, page));
  }
  const llms = mapLinks(readFileSync(join(root, 'llms.txt'), 'utf8'), (link) => {
    const address = addressOf('llms.txt', link, apiPages);
    return address?.startsWith('/') ? urlOf(address, published ? siteUrl : new URL(siteUrl).pathname) : address;
  });
  writeFileSync(join(target, 'public', 'llms.txt'), llms);
}

function toPage(file: string, text: string, apiPages: ApiPages): string {
  const plain = text.replaceAll(/^<!--[\s\S]*?-->\n/gm, '').replaceAll(/```(hex|promql)/g, '```text');
  // The title of a changelog is only its package's name, like that of the README.
  const titled = file.endsWith('/CHANGELOG.md') ? plain.replace(/^# /, '# Changelog of ') : plain;
  const body = mapLinks(titled, (link) => addressOf(file, link, apiPages));
  // Search results are for users.
  const isSearched = !pageOf(file)?.startsWith('internals/');
  return `---\nsource: ${file}\nsearch: ${isSearched}\n---\n${body}`;
}

/** Until the repository is public, a link to a file outside the site has nowhere to lead, and becomes plain text. */
function addressOf(file: string, link: string, apiPages: ApiPages): string | undefined {
  const exported = exportOf(file, link);
  if (exported !== undefined) {
    const page = apiPages.get(exported);
    if (page === undefined)
      throw new Error(`${file} links to ${link}, but the API reference has no page for ${exported}`);
    return page;
  }
  const inSite = siteAddressOf(file, link) ?? indexOf(posix.join(posix.dirname(file), link));
  if (inSite !== undefined) return inSite;
  if (/^[a-z]+:|^#/.test(link)) return link;
  return published ? `${repositoryUrl}/blob/main/${posix.join(posix.dirname(file), link)}` : undefined;
}
