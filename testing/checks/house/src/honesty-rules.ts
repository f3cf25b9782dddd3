import type { Repository, SourceFile, Violation } from './repository.ts';
import { fromSyntax, nameOf, type Syntax, type SyntaxNode } from './syntax.ts';

const suites = new Set(['describe', 'it', 'test']);
const switchesOff = new Set(['skip', 'only', 'todo', 'fails']);
const waits = new Set(['waitFor', 'waitUntil']);
/** The timeout of long tests in `vitest.config.ts`, which allows for a busy machine. */
const longLimitMs = 300_000;
const mark = /\b(TODO|FIXME|XXX|HACK)\b/;

const violationsIn = fromSyntax((file, syntax) => {
  const nodes = syntax.nodes.filter(({ type }) => type === 'CallExpression' || type === 'MemberExpression');
  return [checkTests, checkLimits, checkWaits, checkMarks].flatMap((check) => check(file, { ...syntax, nodes }));
});

/** Checks that no test is skipped or has an unsuitable timeout, and that no comment promises future work. */
export function checkHonesty(repository: Repository): Violation[] {
  return repository.packages.flatMap((pkg) => pkg.files).flatMap(violationsIn);
}

function checkTests(file: SourceFile, { nodes, lineOf }: Syntax): Violation[] {
  return nodes.flatMap((node) => {
    if (node.type !== 'MemberExpression') return [];
    const member = nameOf(node['property']);
    const owner = ownerName(node['object']);
    if (member === undefined || owner === undefined || !suites.has(owner) || !switchesOff.has(member)) return [];
    return [
      violation(`${file.path}:${lineOf(node.start)}`, `${owner}.${member}: tests must not be skipped or focused`),
    ];
  });
}

/** A long test may have a longer timeout than the default, but not a shorter one. An ordinary test has none of its own. */
function checkLimits(file: SourceFile, { nodes, lineOf }: Syntax): Violation[] {
  return nodes.flatMap((node) => {
    const { type, callee, arguments: given = [] } = node as SyntaxNode & { callee?: SyntaxNode; arguments?: unknown[] };
    const hasBody = given.some((argument) => (argument as SyntaxNode).type === 'ArrowFunctionExpression');
    if (type !== 'CallExpression' || !hasBody || !suites.has(ownerName(callee) ?? '')) return [];
    const limits = given.flatMap((argument) => [argument, timeoutIn(argument)]).map(numberOf);
    if (/(?<!\.long)\.test\.ts$/.test(file.path) && limits.some(Number.isFinite))
      return [
        violation(
          `${file.path}:${lineOf(node.start)}`,
          'an ordinary test has no timeout of its own; remove it, or make the test a long one',
        ),
      ];
    if (!limits.some((limitMs) => limitMs < longLimitMs)) return [];
    return [violation(`${file.path}:${lineOf(node.start)}`, 'the timeout is shorter than the default; remove it')];
  });
}

/** The value of `timeout` in an object. */
function timeoutIn(node: unknown): unknown {
  const { properties = [] } = (node ?? {}) as { properties?: readonly Partial<Record<'key' | 'value', unknown>>[] };
  return properties.find(({ key }) => nameOf(key) === 'timeout')?.value;
}

function numberOf(node: unknown): number {
  const { value } = (node ?? {}) as { value?: unknown };
  return typeof value === 'number' ? value : Number.POSITIVE_INFINITY;
}

/** `vi.waitFor` and `vi.waitUntil` time out after one second by default, which is too short on a busy machine. */
function checkWaits(file: SourceFile, { nodes, lineOf }: Syntax): Violation[] {
  return nodes.flatMap((node) => {
    const { type, callee, arguments: given } = node as SyntaxNode & { callee?: SyntaxNode; arguments?: unknown[] };
    if (type !== 'CallExpression' || callee?.type !== 'MemberExpression' || nameOf(callee['object']) !== 'vi')
      return [];
    const name = nameOf(callee['property']) ?? '';
    if (!waits.has(name) || given?.length !== 1) return [];
    return [
      violation(
        `${file.path}:${lineOf(node.start)}`,
        `vi.${name} times out after one second by default; pass a timeout`,
      ),
    ];
  });
}

/** The `it` of `it`, of `it.concurrent` and of `it.each(...)`. */
function ownerName(node: unknown): string | undefined {
  const name = nameOf(node);
  if (name !== undefined) return name;
  const { object, callee } = (node ?? {}) as Partial<SyntaxNode>;
  return object === undefined && callee === undefined ? undefined : ownerName(object ?? callee);
}

function checkMarks(file: SourceFile, { comments, lineOf }: Syntax): Violation[] {
  return comments.flatMap((comment) => {
    const found = mark.exec(comment.value)?.[1];
    return found === undefined
      ? []
      : [
          violation(
            `${file.path}:${lineOf(comment.start)}`,
            `${found} in a comment; do it, or leave it out and say so`,
          ),
        ];
  });
}

function violation(where: string, message: string): Violation {
  return { rule: 'honesty', where, message };
}
