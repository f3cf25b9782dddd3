import type { Repository, SourceFile, Violation } from './repository.ts';
import { fromSyntax, isNode, type Syntax } from './syntax.ts';

export const maxFileLines = 800;

const spreadsIn = fromSyntax(checkSpreads);

/** Checks the lengths of files. Biome limits the cognitive complexity of functions. */
export function checkSizes(repository: Repository): Violation[] {
  return repository.packages.flatMap((pkg) => pkg.files).flatMap((file) => [...checkLength(file), ...spreadsIn(file)]);
}

function checkLength({ path, text }: SourceFile): Violation[] {
  const lines = text.trimEnd().split('\n').length;
  return lines <= maxFileLines ? [] : [violation(path, `${lines} lines; a file has at most ${maxFileLines}`)];
}

/** A spread of an object literal saves lines, but switches off TypeScript's check for excess properties. */
function checkSpreads(file: SourceFile, { nodes, lineOf }: Syntax): Violation[] {
  return nodes
    .filter(
      (node) =>
        node.type === 'SpreadElement' && isNode(node['argument']) && node['argument'].type === 'ObjectExpression',
    )
    .map((node) =>
      violation(`${file.path}:${lineOf(node.start)}`, 'spreads an object literal; write its properties directly'),
    );
}

function violation(where: string, message: string): Violation {
  return { rule: 'sizes', where, message };
}
