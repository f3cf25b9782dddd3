import Slugger from 'github-slugger';
import type { Nodes } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { toString as textOf } from 'mdast-util-to-string';
import { gfm } from 'micromark-extension-gfm';

/** A link, an image, or the definition of a reference. */
export interface Link {
  readonly url: string;
  readonly line: number;
}

/** What a document refers to, and what can be referred to in it. */
export interface Outline {
  /** Bare addresses are not among them. */
  readonly links: readonly Link[];
  /** As GitHub derives them from the headings. */
  readonly anchors: ReadonlySet<string>;
}

export function outlineOf(markdown: string): Outline {
  const nodes = flatten(fromMarkdown(withoutPlainText(markdown)));
  const slugger = new Slugger();
  return {
    links: nodes.flatMap((node) => ('url' in node ? [{ url: node.url, line: node.position?.start.line ?? 0 }] : [])),
    anchors: new Set(nodes.flatMap((node) => (node.type === 'heading' ? [slugger.slug(textOf(node))] : []))),
  };
}

/** The parser takes seconds for each megabyte, so this empties the table rows and paragraphs without links. Lines keep their numbers. */
function withoutPlainText(markdown: string): string {
  const mayMatter = /[[#]|```|~~~|<!--|-->|^\s*[-=*\d]/m;
  return markdown
    .replaceAll(/^\|.*/gm, (row) => (row.includes('[') ? `- ${row.replaceAll(/ {2,}/g, ' ')}` : ''))
    .replaceAll(/(?<=\n\n)[A-Za-z`](.+\n)+/g, (block) =>
      mayMatter.test(block) ? block : block.replaceAll(/.+/g, 'x'),
    );
}

/**
 * Changes the addresses of links, images and definitions, and leaves all other text as it is.
 *
 * @param change - returns undefined to turn a link into plain text
 */
export function mapLinks(markdown: string, change: (url: string) => string | undefined): string {
  const edits = parse(markdown).flatMap((node): { from: number; to: number; text: string }[] => {
    const [start, end] = [startOf(node), endOf(node)];
    // A bare address is its own text.
    if (!('url' in node) || !/^!?\[/.test(markdown.slice(start, end))) return [];
    const url = change(node.url);
    if (url === node.url) return [];
    const label = node.type === 'link' ? node.children.at(-1) : undefined;
    if (url === undefined) {
      if (label === undefined) return [];
      return [
        { from: start, to: start + 1, text: '' },
        { from: endOf(label), to: end, text: '' },
      ];
    }
    const labelEnd =
      label === undefined ? markdown.indexOf(node.type === 'definition' ? ']:' : '](', start) : endOf(label);
    const from = markdown.indexOf(node.url, labelEnd);
    if (from < 0 || from >= end) throw new Error(`write the address ${node.url} without escapes`);
    return [{ from, to: from + node.url.length, text: url }];
  });
  return edits
    .toSorted((a, b) => b.from - a.from)
    .reduce((result, { from, to, text }) => result.slice(0, from) + text + result.slice(to), markdown);
}

function parse(markdown: string): Nodes[] {
  return flatten(fromMarkdown(markdown, { extensions: [gfm()], mdastExtensions: [gfmFromMarkdown()] }));
}

function flatten(node: Nodes): Nodes[] {
  return 'children' in node ? [node, ...node.children.flatMap(flatten)] : [node];
}

function startOf({ position }: Nodes): number {
  return position?.start.offset ?? 0;
}

function endOf({ position }: Nodes): number {
  return position?.end.offset ?? 0;
}
