import { posix } from 'node:path';
import type { Repository, SourceFile, Violation } from './repository.ts';

/** Checks that every relative link of a document leads to a file, and to a heading where it names one. */
export function checkLinks(repository: Repository): Violation[] {
  const anchors = new Map(repository.documents.map(({ path, text }) => [path, anchorsOf(text)]));
  const isBroken = ({ target, anchor }: Link): boolean => {
    const known = anchors.get(target);
    return known === undefined ? !repository.exists(target) : anchor !== '' && !known.has(anchor);
  };
  const inDocuments = repository.documents.flatMap((document) =>
    linksOf(document)
      .filter(isBroken)
      .map(({ link, line }) => violation(`${document.path}:${line}`, `${link} leads nowhere`)),
  );
  return [...inDocuments, ...checkManualPages(repository)];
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

/** Returns the anchors that GitHub derives from headings. */
function anchorsOf(text: string): ReadonlySet<string> {
  const headings = [...text.replaceAll(/^ *```[\s\S]*?^ *```/gm, '').matchAll(/^#+ (.*)$/gm)];
  const anchors = headings.map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/\]\([^)]*\)|[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
  return new Set(anchors);
}

interface Link {
  readonly link: string;
  readonly target: string;
  readonly anchor: string;
  readonly line: number;
}

function linksOf({ path, text }: SourceFile): Link[] {
  return text.split('\n').flatMap((words, index) =>
    [...words.matchAll(/\]\(([^)#\s]*)(?:#([^)]*))?\)/g)]
      .map(([, file = '', anchor = '']) => ({ file, anchor }))
      .filter(({ file }) => !/^[a-z]+:/.test(file))
      .map(({ file, anchor }) => ({
        link: anchor === '' ? file : `${file}#${anchor}`,
        target: file === '' ? path : posix.join(posix.dirname(path), file),
        anchor,
        line: index + 1,
      })),
  );
}

function violation(where: string, message: string): Violation {
  return { rule: 'links', where, message };
}
