import {
  type Checker,
  type Symbol as Declaration,
  type Signature,
  SignatureKind,
  type Type,
  TypeFlags,
} from 'typescript/sync';
import {
  alternativesOf,
  declarationOf,
  type Flow,
  isForeign,
  isNominal,
  isOpen,
  isOptional,
  isStructured,
  membersOf,
  placeOf,
  resolvePassed,
  tagsOf,
} from './shapes.ts';

/** A type in a release and today. */
export interface Pair {
  readonly old: Type;
  readonly now: Type;
  readonly flow: Flow;
}

/** Generic types can expand without end. */
const maxDepth = 12;

/**
 * Finds the changes of types after which a program may no longer compile.
 *
 * Assigning whole types to each other would report one change in every type that contains it, and only the first change
 * of each. So this descends to the members, and compares each named type once, under its own name.
 */
export class Comparison {
  readonly #checker: Checker;
  /** Grows while it is read. */
  readonly #roots = new Map<string, Pair & { readonly place: string }>();
  readonly #known = new Map<string, readonly string[]>();
  #depth = 0;

  constructor(checker: Checker) {
    this.#checker = checker;
  }

  /** Adds a type to compare, unless it was added under another name. */
  add(place: string, pair: Pair): void {
    if (!this.#roots.has(keyOf(pair))) this.#roots.set(keyOf(pair), { ...pair, place });
  }

  /** The differences of the added types and of all that they use, such as `client Job.id is now required`. */
  differences(): readonly string[] {
    const found = new Set<string>();
    for (const root of this.#roots.values())
      for (const difference of this.#compareStructure(root)) found.add(root.place + difference);
    return [...found].sort();
  }

  /** @returns the differences, each as a path below the type and a description */
  #compare(before: Type | undefined, after: Type | undefined, flow: Flow): readonly string[] {
    const [old, now] = [before, after].map((type) => type && resolvePassed(type, flow, this.#checker));
    if (old === undefined || now === undefined || old.id === now.id || isOpen(old)) return [];
    // The parameters of a callback that is passed to an `any` have no type, which `noImplicitAny` refuses.
    if (flow === 'received' && (now.flags & TypeFlags.Any) !== 0) return [' is now any'];
    // A program may receive either branch of a conditional type.
    if (flow === 'received' && (now.flags & TypeFlags.Conditional) !== 0) {
      const branches = this.#checker.getBaseConstraintOfType(now);
      return branches === undefined || isOpen(branches) ? [] : this.#compare(old, branches, flow);
    }
    if (isOpen(now)) return [];
    const pair = { old, now, flow };
    const known = this.#known.get(keyOf(pair));
    if (known !== undefined || this.#depth >= maxDepth) return known ?? [];
    // A type that contains itself has no further differences there.
    this.#known.set(keyOf(pair), []);
    this.#depth++;
    const found = this.#compareNamed(pair) ?? this.#compareStructure(pair);
    this.#depth--;
    this.#known.set(keyOf(pair), found);
    return found;
  }

  /** @returns undefined unless both types have the same name */
  #compareNamed({ old, now, flow }: Pair): readonly string[] | undefined {
    const checker = this.#checker;
    const [before, after] = [declarationOf(old), declarationOf(now)];
    if (before === undefined || before.name !== after?.name) return undefined;
    if (!isForeign(before)) {
      const declared = { old: checker.getDeclaredTypeOfSymbol(before), now: checker.getDeclaredTypeOfSymbol(after) };
      this.add(placeOf(before), { ...declared, flow });
    }
    return this.#compareArguments({ old, now, flow });
  }

  #compareArguments({ old, now, flow }: Pair): readonly string[] {
    if (!old.isTypeReference() || !now.isTypeReference()) return [];
    const after = this.#checker.getTypeArguments(now);
    return this.#checker
      .getTypeArguments(old)
      .flatMap((type, index) => below(`<${index}>`, this.#compare(type, after[index], flow)));
  }

  #compareStructure(pair: Pair): readonly string[] {
    const checker = this.#checker;
    const { old, now, flow } = pair;
    if (isOpen(old) || isOpen(now)) return [];
    if (old.isUnionType() || now.isUnionType() || !isStructured(old) || !isStructured(now))
      return this.#compareAlternatives(pair);
    // A constant table may grow, and surface.txt has its words.
    if (checker.isTupleType(old) && checker.isTupleType(now) && flow === 'received')
      return this.#compareArguments(pair);
    if ([old, now].some((type) => checker.isTupleType(type) || isForeignType(type))) return this.#compareOpaque(pair);
    if (flow === 'supplied' && isNominal(old, checker)) return [];
    const [indexBefore, indexAfter] = [old, now].map((type) => checker.getIndexInfosOfType(type)[0]?.valueType);
    return [
      ...this.#compareMembers(pair),
      ...below('[]', this.#compare(indexBefore, indexAfter, flow)),
      ...this.#compareOverloads(pair, SignatureKind.Call),
      ...this.#compareOverloads(pair, SignatureKind.Construct),
    ];
  }

  /** Compares types whose members are not ours, such as an array with an iterable. */
  #compareOpaque(pair: Pair): readonly string[] {
    const [source, target] = directed(pair.old, pair.now, pair.flow);
    if (this.#checker.isTypeAssignableTo(source, target)) return [];
    const [from, to] = [source, target].map((type) => declarationOf(type)?.name);
    const areTuples = this.#checker.isTupleType(source) && this.#checker.isTupleType(target);
    const isAlike =
      from !== undefined && (to === from || to === `Readonly${from}` || (from.endsWith('Array') && to === 'Iterable'));
    return areTuples || isAlike ? this.#compareArguments(pair) : [this.#mismatch(source, pair.flow)];
  }

  /** Each alternative of what is passed needs a counterpart in what takes it. */
  #compareAlternatives({ old, now, flow }: Pair): readonly string[] {
    const [source, target] = directed(old, now, flow);
    if ((target.flags & TypeFlags.Unknown) !== 0) return [];
    const targets = alternativesOf(target);
    return alternativesOf(source).flatMap((one) => {
      if (isOpen(one) || targets.some(isOpen)) return [];
      const counterparts = isStructured(one) ? this.#counterpartsOf(one, targets) : [];
      if (counterparts.length > 0)
        return fewest(counterparts.map((other) => this.#compare(...directed(one, other, flow), flow)));
      if (this.#checker.isTypeAssignableTo(one, target)) return [];
      // Releases may add words to a list, such as error codes, and variants to a tagged union.
      const isListed = (type: Type): boolean => type.isStringLiteralType() || type.isNumberLiteralType();
      const isAddition = isListed(one)
        ? targets.some(isListed)
        : isStructured(one) && targets.filter(isStructured).length > 1;
      return isAddition && flow === 'received' ? [] : [this.#mismatch(one, flow)];
    });
  }

  /** The alternative with the same name, or else those with the same tags. */
  #counterpartsOf(type: Type, alternatives: readonly Type[]): readonly Type[] {
    const structured = alternatives.filter(isStructured);
    if (structured.length <= 1) return structured;
    const name = declarationOf(type)?.name;
    const named = structured.filter((other) => name !== undefined && declarationOf(other)?.name === name);
    if (named.length > 0) return named;
    const tags = [...tagsOf(type, this.#checker)];
    return structured.filter((other) => {
      const theirs = tagsOf(other, this.#checker);
      return tags.every(([tag, value]) => !theirs.has(tag) || theirs.get(tag) === value);
    });
  }

  #compareMembers({ old, now, flow }: Pair): readonly string[] {
    const checker = this.#checker;
    const [before, after] = [membersOf(old, checker), membersOf(now, checker)];
    const compareMember = (was: Declaration | undefined, is: Declaration | undefined): readonly string[] => {
      if (is === undefined) return [' is gone'];
      if (flow === 'supplied' && !isOptional(is) && (was === undefined || isOptional(was))) return [' is now required'];
      if (was === undefined || (isForeign(was) && isForeign(is) && was.name !== 'then')) return [];
      return this.#compare(checker.getTypeOfSymbol(was), checker.getTypeOfSymbol(is), flow);
    };
    const names = new Set([...before.keys(), ...after.keys()]);
    return [...names].flatMap((name) => below(`.${name}`, compareMember(before.get(name), after.get(name))));
  }

  #compareOverloads({ old, now, flow }: Pair, kind: SignatureKind): readonly string[] {
    const after = this.#checker.getSignaturesOfType(now, kind);
    const overloads = this.#checker.getSignaturesOfType(old, kind);
    // One function of a program implements all overloads, and its type is none of them.
    if (flow === 'supplied' && overloads.length > 1) return [];
    return overloads.flatMap((before) => {
      if (after.length === 0) return [' can no longer be called'];
      return fewest(after.map((signature) => this.#compareSignatures(before, signature, flow)));
    });
  }

  #compareSignatures(before: Signature, after: Signature, flow: Flow): readonly string[] {
    const checker = this.#checker;
    const opposite = flow === 'received' ? 'supplied' : 'received';
    const typeAt = (signature: Signature, index: number): Type | undefined =>
      index < signature.parameters.length || signature.hasRestParameter
        ? checker.getParameterType(signature, index)
        : undefined;
    const count = Math.max(before.parameters.length, after.parameters.length);
    const parameters = Array.from({ length: count }, (_, index) => {
      const [was, is] = [typeAt(before, index), typeAt(after, index)];
      if (is === undefined) return [`(${index}) is gone`];
      if (was !== undefined) return below(`(${index})`, this.#compare(was, is, opposite));
      const mayOmit = after.hasRestParameter || checker.isTypeAssignableTo(checker.getUndefinedType(), is);
      return flow === 'supplied' || mayOmit ? [] : [`(${index}) is now required`];
    });
    const [was, is] = [checker.getReturnTypeOfSignature(before), checker.getReturnTypeOfSignature(after)];
    const isIgnored = (((flow === 'received' ? was : is)?.flags ?? 0) & TypeFlags.Void) !== 0;
    return [...parameters.flat(), ...(isIgnored ? [] : below('()', this.#compare(was, is, flow)))];
  }

  #mismatch(type: Type, flow: Flow): string {
    const text = declarationOf(type)?.name ?? this.#checker.typeToString(type).slice(0, 60);
    return flow === 'received' ? ` may now be ${text}` : ` no longer accepts ${text}`;
  }
}

/** Turns the old and the new type into the one that is passed and the one that takes it, and back. */
function directed(one: Type, other: Type, flow: Flow): [Type, Type] {
  return flow === 'supplied' ? [one, other] : [other, one];
}

function isForeignType(type: Type): boolean {
  const declaration = declarationOf(type);
  return declaration !== undefined && isForeign(declaration);
}

function keyOf({ old, now, flow }: Pair): string {
  return `${old.id} ${now.id} ${flow}`;
}

function below(step: string, differences: readonly string[]): readonly string[] {
  return differences.map((difference) => step + difference);
}

function fewest(candidates: readonly (readonly string[])[]): readonly string[] {
  return candidates.reduce((best, next) => (next.length < best.length ? next : best));
}
