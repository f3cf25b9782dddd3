import { posix } from 'node:path';
import { outlineOf } from '../../../../scripts/markdown.ts';
import { exportOf } from '../../../../scripts/publication/addresses.ts';
import type { Repository, Violation } from './repository.ts';

/** Checks that every relative link of a document leads to a file, and to a heading or an export where it names one. */
export function checkLinks(repository: Repository): Violation[] {
  const outlines = new Map(repository.documents.map(({ path, text }) => [path, outlineOf(text)]));
  const sources = new Map(repository.packages.flatMap(({ files }) => files.map(({ path, text }) => [path, text])));
  const isBroken = (path: string, url: string): boolean => {
    const [file = '', anchor = ''] = url.split('#').map(decodeURIComponent);
    const target = file === '' ? path : posix.join(posix.dirname(path), file);
    if (exportOf(path, url) !== undefined) return !declares(sources.get(target) ?? '', anchor);
    const anchors = outlines.get(target)?.anchors;
    return anchors === undefined ? !repository.exists(target) : anchor !== '' && !anchors.has(anchor);
  };
  const inDocuments = [...outlines].flatMap(([path, { links }]) =>
    links
      .filter(({ url }) => !/^[a-z]+:/.test(url) && isBroken(path, url))
      .map(({ url, line }) => violation(`${path}:${line}`, `${url} leads nowhere`)),
  );
  return [...inDocuments, ...checkManualPages(repository)];
}

function declares(source: string, name: string): boolean {
  return new RegExp(`^export (abstract |async )?(class|const|function|interface|type) ${name}\\b`, 'm').test(source);
}

/** Messages and help name pages of the manual by `manualPage`. */
function checkManualPages(repository: Repository): Violation[] {
  return repository.packages
    .flatMap(({ files }) => files)
    .filter(({ path }) => path.includes('/src/'))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/\bmanualPage\('([^']*)'\)/g)]
        .filter(([, name = '']) => !repository.exists(`docs/${name}.md`))
        .map(([call]) => violation(path, `${call} leads nowhere`)),
    );
}

function violation(where: string, message: string): Violation {
  return { rule: 'links', where, message };
}
