/** What the comparison needs to know about a single type. */
import {
  type Checker,
  type Symbol as Declaration,
  ObjectFlags,
  SymbolFlags,
  type Type,
  TypeFlags,
} from 'typescript/sync';

/** Whether a program receives values of a type, or supplies them. */
export type Flow = 'received' | 'supplied';

const open =
  TypeFlags.Any |
  TypeFlags.TypeParameter |
  TypeFlags.Conditional |
  TypeFlags.IndexedAccess |
  TypeFlags.Index |
  TypeFlags.Substitution;

/** Whether a type is `any` or depends on type parameters, so that it cannot be compared before a program uses it. */
export function isOpen({ flags }: Type): boolean {
  return (flags & open) !== 0;
}

/** Resolves a type that depends on the client's type parameter `Use`: a call receives one type, and a test double supplies another. */
export function resolvePassed(type: Type, flow: Flow, checker: Checker): Type | undefined {
  const isUse = (parameter: Type): boolean => parameter.getSymbol()?.name === 'Use';
  if (type.isConditionalType() && isUse(type.getExtendsType()))
    return flow === 'received' ? type.getFalseType() : type.getTrueType();
  if (!type.isIndexedAccessType() || !isUse(type.getIndexType())) return type;
  const choices = type.getObjectType();
  if (flow === 'supplied') return checker.getIndexInfosOfType(choices)[0]?.valueType;
  const call = membersOf(choices, checker).get('call');
  return call && checker.getTypeOfSymbol(call);
}

export function isStructured(type: Type): boolean {
  return type.isObjectType() || type.isIntersectionType();
}

/** The members of a union, or the type itself. */
export function alternativesOf(type: Type): readonly Type[] {
  return type.isUnionType() ? type.getTypes() : [type];
}

/** The interface, class or alias that a type is. The result of a generic alias, such as `Pick`, has no name. */
export function declarationOf(type: Type): Declaration | undefined {
  const alias = type.getAliasSymbol();
  if (alias !== undefined && type.getAliasTypeArguments().length === 0) return alias;
  const isNamed =
    type.isObjectType() && (type.objectFlags & (ObjectFlags.ClassOrInterface | ObjectFlags.Reference)) !== 0;
  return isNamed ? type.getSymbol() : undefined;
}

/** Whether the language or a dependency declares it. */
export function isForeign({ declarations }: Declaration): boolean {
  return declarations.some(({ path }) => /\/node_modules\/|\/lib\.[\w.]+\.d\.ts$/.test(path));
}

/** The name of a declaration with the directory of its package, such as `client Job`. */
export function placeOf({ name, declarations }: Declaration): string {
  return `${/.*\/([^/]+)\/src\//.exec(declarations[0]?.path ?? '')?.[1]} ${name}`;
}

export function isOptional({ flags }: Declaration): boolean {
  return (flags & SymbolFlags.Optional) !== 0;
}

/** The public members. The compiler numbers names such as `[Symbol.dispose]`, differently for each program. */
export function membersOf(type: Type, checker: Checker): ReadonlyMap<string, Declaration> {
  const members = checker.getPropertiesOfType(type).filter(({ name }) => !isPrivate(name) && name !== 'prototype');
  return new Map(members.map((member) => [member.name.replace(/^__@(\w+)@\d+$/, '[$1]'), member]));
}

/** Whether only its own class can create a value of the type. */
export function isNominal(type: Type, checker: Checker): boolean {
  return checker.getPropertiesOfType(type).some(({ name }) => isPrivate(name));
}

function isPrivate(name: string): boolean {
  return name.startsWith('__#') || name.startsWith('#');
}

/** The members with one literal value, such as `kind: 'refused'`, which tell the variants of a union apart. */
export function tagsOf(type: Type, checker: Checker): ReadonlyMap<string, unknown> {
  const tags = new Map<string, unknown>();
  for (const [name, member] of membersOf(type, checker)) {
    const memberType = checker.getTypeOfSymbol(member);
    if (memberType?.isLiteralType()) tags.set(name, memberType.value);
  }
  return tags;
}
