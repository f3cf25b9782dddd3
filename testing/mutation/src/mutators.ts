// Stryker has no plugins for mutators, and cannot select single mutants. So this file edits its list, in a pinned version.
import assert from 'node:assert';
import { relative, sep } from 'node:path';
import { generate } from '@babel/generator';
import type { NodePath } from '@babel/traverse';
import { cloneNode, emptyStatement, expressionStatement, type Node } from '@babel/types';

interface Mutator {
  readonly name: string;
  mutate(path: NodePath, context: unknown): Iterable<Node>;
}

export interface Mutant {
  /** `FILE: ORIGINAL => REPLACEMENT`. It has no line number, so that it outlasts edits elsewhere. */
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

/** Stryker's others change texts and literals, or repeat what the dropped statements show. */
const standardMutators = new Set([
  'ArithmeticOperator',
  'AssignmentOperator',
  'BooleanLiteral',
  'ConditionalExpression',
  'EqualityOperator',
  'LogicalOperator',
  'MethodExpression',
]);

/** Stryker's own drops a call only if it is not awaited and has no other mutant. */
const droppedStatement: Mutator = {
  name: 'DroppedStatement',
  *mutate({ node }) {
    if (node.type !== 'ExpressionStatement' || isDiagnostic(node.expression)) return;
    if (node.expression.type !== 'CallExpression' || node.expression.callee.type !== 'Super') yield emptyStatement();
  },
};

const droppedAwait: Mutator = {
  name: 'DroppedAwait',
  *mutate({ node }) {
    if (node.type !== 'ExpressionStatement' || node.expression.type !== 'AwaitExpression') return;
    yield expressionStatement(cloneNode(node.expression.argument, true));
  },
};

/** Assertions, log lines and the arguments of errors. */
function isDiagnostic(node: Node): boolean {
  if (node.type === 'NewExpression') return node.callee.type === 'Identifier' && node.callee.name.endsWith('Error');
  if (node.type !== 'CallExpression' && node.type !== 'OptionalCallExpression') return false;
  const { callee } = node;
  if (callee.type === 'Identifier') return /^(assert|invariant|\w+ProgrammingError)$/.test(callee.name);
  return 'property' in callee && 'name' in callee.property && /^(debug|info|warn|error)$/.test(callee.property.name);
}

function abbreviate(code: string): string {
  const line = code.replaceAll(/\s+/g, ' ');
  return line.length > 100 ? `${line.slice(0, 55)}…${line.slice(-44)}` : line;
}

/** What identifies a mutant in Stryker's results. Lines and columns count from 1. */
export function placeOf(fileName: string, start: Position, end: Position, replacement: string | undefined): string {
  return [fileName, start.line, start.column, end.line, end.column, replacement].join(':');
}

interface Position {
  readonly line: number;
  readonly column: number;
}

/**
 * Makes Stryker plant only the mutants that `select` accepts.
 *
 * @returns the planted mutants by {@link placeOf}, once Stryker has run
 */
export async function installMutators(select: (mutant: Mutant) => boolean): Promise<ReadonlyMap<string, Mutant>> {
  const list = new URL('mutators/index.js', import.meta.resolve('@stryker-mutator/instrumenter'));
  const { allMutators } = (await import(list.href)) as { allMutators: Mutator[] };
  const planted = new Map<string, Mutant>();
  const occurrences = new Map<string, number>();

  function plant({ node, hub }: NodePath, mutator: Mutator, replacement: Node): boolean {
    const { code: source, opts } = (hub as unknown as { file: { code: string; opts: { filename: string } } }).file;
    assert(node.loc, 'a parsed node has a location');
    const { start, end } = node.loc;
    const file = relative('.', opts.filename).replaceAll(sep, '/');
    const { code } = generate(replacement);
    const change = mutator === droppedStatement ? 'dropped' : mutator === droppedAwait ? 'not awaited' : code;
    const original = abbreviate(source.slice(start.index, end.index));
    const text = `${file.replace(/^src\//, '')}: ${original} => ${abbreviate(change)}`;
    const count = (occurrences.get(text) ?? 0) + 1;
    occurrences.set(text, count);
    const mutant = { name: count === 1 ? text : `${text} #${count}`, file, line: start.line };
    if (!select(mutant)) return false;
    const fromOne = ({ line, column }: Position): Position => ({ line, column: column + 1 });
    planted.set(placeOf(opts.filename, fromOne(start), fromOne(end), code), mutant);
    return true;
  }

  const chosen = [...allMutators.filter(({ name }) => standardMutators.has(name)), droppedStatement, droppedAwait];
  allMutators.length = 0;
  for (const mutator of chosen) {
    allMutators.push({
      name: mutator.name,
      mutate: (path, context) =>
        [...mutator.mutate(path, context)].filter(
          (replacement) => path.find(({ node }) => isDiagnostic(node)) === null && plant(path, mutator, replacement),
        ),
    });
  }
  return planted;
}
