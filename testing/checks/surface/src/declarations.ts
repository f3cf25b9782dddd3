import type { Node } from 'typescript/ast';
import { type Checker, type Symbol as Declaration, type Project, SymbolFlags, type Type } from 'typescript/sync';
import { exportsOf, withProject } from './compiler.ts';

/** Where the compiler keeps the declarations of Array, Error and so on. */
const isOfLanguage = /\/lib\.[\w.]+\.d\.ts$/;

/** How the compiler names members such as `[Symbol.dispose]` and `#private`, and what every class has. */
const isUnnamed = /^(__@|#|prototype$)/;

/** Something that programs can import. */
export interface Export {
  readonly name: string;
  /** A `class` is a value and a type; so is a constant with the name of a type. */
  readonly kind: 'class' | 'type' | 'value';
  /** Its properties and methods, and the words that it may be, in quotes. */
  readonly members: ReadonlySet<string>;
}

/**
 * Reads with the compiler what files export, as a program that imports them sees it.
 *
 * @param entries - the files, by the name with which they are imported @returns their exports, by file
 */
export function readExports(
  entries: ReadonlyMap<string, string>,
  options: object,
): ReadonlyMap<string, readonly Export[]> {
  const files = [...entries.values()];
  // The exports of a package may name a bundle that exists only once it was packed.
  const paths = Object.fromEntries(Array.from(entries, ([name, file]) => [name, [file]]));
  return withProject(
    files,
    { paths, ...options },
    (project) => new Map(files.map((file) => [file, describe(file, project)])),
  );
}

function describe(file: string, project: Project): readonly Export[] {
  const { checker } = project;
  return exportsOf(file, project).map(({ exported, declared }) => {
    const kind = exported !== declared && isTypeOnly(exported, checker) ? 'type' : kindOf(declared);
    return { name: exported.name, kind, members: membersOf(declared, checker) };
  });
}

function kindOf({ flags }: Declaration): Export['kind'] {
  const isValue = (flags & SymbolFlags.Value) !== 0;
  const isType = (flags & SymbolFlags.Type) !== 0;
  return isValue && isType ? 'class' : isValue ? 'value' : 'type';
}

/** Whether `export type` is anywhere on the way to the declaration. */
function isTypeOnly(exported: Declaration, checker: Checker): boolean {
  for (let at: Declaration | undefined = exported; at !== undefined; at = checker.getImmediateAliasedSymbol(at)) {
    for (const handle of at.declarations) {
      for (let node: Node | undefined = handle.resolve(); node !== undefined; node = node.parent) {
        if ('isTypeOnly' in node && node.isTypeOnly === true) return true;
      }
    }
    if ((at.flags & SymbolFlags.Alias) === 0) return false;
  }
  return false;
}

function membersOf(declared: Declaration, checker: Checker): ReadonlySet<string> {
  if ((declared.flags & SymbolFlags.Module) !== 0) {
    return new Set(checker.getExportsOfModule(declared).map(({ name }) => name));
  }
  const types = [
    (declared.flags & SymbolFlags.Type) !== 0 && checker.getDeclaredTypeOfSymbol(declared),
    (declared.flags & SymbolFlags.Value) !== 0 && checker.getTypeOfSymbol(declared),
  ];
  return new Set(types.flatMap((type) => (type ? wordsOf(type, checker) : [])));
}

function wordsOf(type: Type, checker: Checker): readonly string[] {
  if (type.isUnionType()) return type.getTypes().flatMap((one) => wordsOf(one, checker));
  if (type.isStringLiteralType()) return [JSON.stringify(type.value)];
  if (checker.isTupleType(type) && type.isTypeReference()) {
    return checker
      .getTypeArguments(type)
      .filter((one) => one.isStringLiteralType())
      .flatMap((one) => wordsOf(one, checker));
  }
  if (!type.isObjectType() && !type.isIntersectionType()) return [];
  if (checker.isArrayType(type)) return [];
  return checker
    .getPropertiesOfType(type)
    .filter(({ declarations }) => !declarations.some(({ path }) => isOfLanguage.test(path)))
    .map(({ name }) => name)
    .filter((name) => !isUnnamed.test(name));
}
