import { posix } from 'node:path';

/** The addresses that the repository and the site get at publication. */
export const repositoryUrl = 'https://github.com/streambus/streambus';
export const siteUrl = 'https://streambus.github.io/streambus/';

/**
 * The path of a page or an image in the site, or undefined for a file that is only in the repository.
 *
 * @param file - relative to the repository
 */
export function pageOf(file: string): string | undefined {
  if (file === 'README.md') return 'index.md';
  if (file === 'docs/README.md') return 'contents.md';
  if (/^(ARCHITECTURE|CONTRIBUTING|SECURITY)\.md$/.test(file)) return `internals/${file.toLowerCase()}`;
  const [, name] = /^packages\/([^/]+)\/README\.md$/.exec(file) ?? [];
  if (name !== undefined) return `packages/${name}.md`;
  const [, released] = /^(?:apps|packages)\/([^/]+)\/CHANGELOG\.md$/.exec(file) ?? [];
  if (released !== undefined) return `changelogs/${released}.md`;
  if (/^docs\/.*\.(md|avif|gif|jpe?g|png|svg|webp)$/.test(file))
    return file.slice('docs/'.length).replace(/README\.md$/, 'index.md');
  return undefined;
}

/** Whether `npm run switch-to-published` has run, by the package.json at the root. */
export function isPublished(rootManifest: object): boolean {
  return 'repository' in rootManifest;
}

/** Where a link of a document leads in the site, such as `/guides/queues.md#retries`, or undefined if it leads elsewhere. */
export function siteAddressOf(file: string, link: string): string | undefined {
  if (link.startsWith(siteUrl)) return link.slice(siteUrl.length - 1);
  if (/^[a-z]+:|^#/.test(link)) return undefined;
  const [path = '', anchor] = link.split('#');
  const target = posix.join(posix.dirname(file), path);
  // The site has generated pages in place of these sections.
  if (target === 'docs/reference/api.md' && anchor !== undefined) return `/api/${anchor}/`;
  const page = pageOf(target) ?? pageOf(posix.join(target, 'README.md'));
  return page === undefined ? undefined : `/${page}${anchor === undefined ? '' : `#${anchor}`}`;
}

/**
 * The export that a link names, such as `client#Queue` for `packages/client/src/queues/queue.ts#Queue`. On GitHub such a link
 * opens the declaration with its TSDoc, and the site replaces it with the page that is generated from that.
 */
export function exportOf(file: string, link: string): string | undefined {
  const [, path, name] = /^([^:]+\.ts)#((?!L\d)\w+)$/.exec(link) ?? [];
  if (path === undefined) return undefined;
  // What the unpublished packages declare is exported by `streambus/testing`.
  const [, api = 'testing'] = /^packages\/([^/]+)\//.exec(posix.join(posix.dirname(file), path)) ?? [];
  return `${api}#${name}`;
}

/** The URL at which a site serves one of its addresses. */
export function urlOf(address: string, site: string = siteUrl): string {
  return site + address.slice(1).replace(/(index)?\.md(?=#|$)/, '');
}
