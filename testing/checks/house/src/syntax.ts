import { totalmem } from 'node:os';
import { type Comment, parseSync, rawTransferSupported } from 'oxc-parser';
import type { SourceFile } from './repository.ts';

/** A node of the syntax tree, as the rules see it. */
export interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

/** A parsed file. */
export interface Syntax {
  readonly nodes: readonly SyntaxNode[];
  readonly comments: readonly Comment[];
  /** The modules that the file imports or re-exports from, statically or by `import()`, types included. */
  readonly imports: readonly { readonly specifier: string; readonly offset: number }[];
  lineOf(offset: number): number;
}

/** Raw transfer is several times faster than JSON, but reserves 6 GiB of address space, which a small machine refuses. */
const parserOptions = { range: false, rawTransfer: rawTransferSupported() && totalmem() > 8 * 2 ** 30 };

const importTypes = new Set([
  'ImportDeclaration',
  'ImportExpression',
  'ExportNamedDeclaration',
  'ExportAllDeclaration',
  'TSImportType',
]);

const readers: ((file: SourceFile, syntax: Syntax) => void)[] = [];

/**
 * Declares what a rule reads from the syntax of a file. Each file is parsed once for all rules, and only their results are kept,
 * because the trees of the whole repository take half a gigabyte.
 */
export function fromSyntax<Result extends object>(
  read: (file: SourceFile, syntax: Syntax) => Result,
): (file: SourceFile) => Result {
  const results = new WeakMap<SourceFile, Result>();
  readers.push((file, syntax) => results.set(file, read(file, syntax)));
  return (file) => {
    if (!results.has(file)) {
      const syntax = parse(file);
      for (const reader of readers) reader(file, syntax);
    }
    return results.get(file) as Result;
  };
}

export const readImports: (file: SourceFile) => Pick<Syntax, 'imports' | 'lineOf'> = fromSyntax(
  (_, { imports, lineOf }) => ({ imports, lineOf }),
);

function parse(file: SourceFile): Syntax {
  const { program, comments, errors } = parseSync(file.path, file.text, parserOptions);
  if (errors[0]) throw new Error(`${file.path}: ${errors[0].message}`);
  const nodes: SyntaxNode[] = [];
  walk(program as unknown as SyntaxNode, nodes);
  const imports = nodes.filter(({ type }) => importTypes.has(type)).flatMap(importOf);
  return { nodes, comments, imports, lineOf: lineFinder(file.text) };
}

function walk(node: SyntaxNode, nodes: SyntaxNode[]): void {
  nodes.push(node);
  for (const name in node) {
    const value = node[name];
    if (typeof value !== 'object') continue;
    if (isNode(value)) walk(value, nodes);
    else if (Array.isArray(value)) for (const child of value) if (isNode(child)) walk(child, nodes);
  }
}

export function isNode(value: unknown): value is SyntaxNode {
  return typeof value === 'object' && value !== null && 'type' in value && typeof value.type === 'string';
}

function importOf(node: SyntaxNode): Syntax['imports'] {
  const specifier = stringOf(node['source'] ?? node['argument']);
  return specifier === undefined ? [] : [{ specifier, offset: node.start }];
}

/** The text of a string literal. */
function stringOf(node: unknown): string | undefined {
  if (!isNode(node)) return undefined;
  if (node.type === 'TSLiteralType') return stringOf(node['literal']);
  return node.type === 'Literal' && typeof node['value'] === 'string' ? node['value'] : undefined;
}

/** The name of an identifier. */
export function nameOf(node: unknown): string | undefined {
  return isNode(node) && node.type === 'Identifier' && typeof node['name'] === 'string' ? node['name'] : undefined;
}

function lineFinder(text: string): (offset: number) => number {
  const starts = [0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return (offset) => starts.findLastIndex((start) => start <= offset) + 1;
}
