import { type Checker, SignatureKind, SymbolFlags, type Type, TypeFlags } from 'typescript/sync';
import { exportsOf, withProject } from '../compiler.ts';
import { sourceOptions } from './compare-checkouts.ts';
import { declarationOf, type Flow, isForeign, membersOf, resolvePassed } from './shapes.ts';

/** A type, and the path by which a program reaches it. */
type Step = readonly [path: string, type: Type | undefined, flow: Flow];

/** A program passes back its client, and codecs that it has typed itself. Their types describe no callback. */
const passedBack: readonly (string | undefined)[] = ['Cluster', 'AnyCodec'];

/** Generic types can expand without end. */
const maxSteps = 100_000;

/**
 * Lists the paths on which a program receives an `any` from the exported values of a file: as a result, as an argument
 * of its callback, or as a member of those. Each type appears under its shortest path.
 */
export function findReceivedAny(file: string): readonly string[] {
  return withProject([file], sourceOptions, (project) => {
    const { checker } = project;
    const steps = exportsOf(file, project)
      .filter(({ declared }) => (declared.flags & SymbolFlags.Value) !== 0)
      .map(({ exported, declared }): Step => [exported.name, checker.getTypeOfSymbol(declared), 'received']);
    const [seen, found] = [new Set<string>(), new Set<string>()];
    for (const [path, declared, flow] of steps) {
      const type = declared && resolvePassed(declared, flow, checker);
      if (type === undefined) continue;
      if (flow === 'received' && (type.flags & TypeFlags.Any) !== 0) found.add(path);
      if (seen.has(`${type.id} ${flow}`)) continue;
      seen.add(`${type.id} ${flow}`);
      if (steps.push(...stepsBelow(path, type, flow, checker)) > maxSteps)
        throw new Error(`${path} expands without end`);
    }
    return [...found].sort();
  });
}

function stepsBelow(path: string, type: Type, flow: Flow, checker: Checker): readonly Step[] {
  const step = (name: string, next: Type | undefined, direction = flow): Step => [path + name, next, direction];
  if (type.isUnionType() || type.isIntersectionType()) return type.getTypes().map((each) => step('', each));
  if (type.isConditionalType()) return [step('', type.getTrueType()), step('', type.getFalseType())];
  if (!type.isObjectType()) return [];
  const declaration = declarationOf(type);
  if (flow === 'supplied' && passedBack.includes(declaration?.name)) return [];
  const isContainer =
    checker.isTupleType(type) || (declaration && (isForeign(declaration) || declaration.name === 'LenientPromise'));
  if (isContainer) {
    const all = type.isTypeReference() ? checker.getTypeArguments(type) : [];
    // The language defaults the return value of an iterator to `any`, which no loop sees.
    const values = /Itera|Generator/.test(declaration?.name ?? '') ? all.slice(0, 1) : all;
    return values.map((each, index) => step(`<${index}>`, each));
  }
  const opposite = flow === 'received' ? 'supplied' : 'received';
  const signatures = [SignatureKind.Call, SignatureKind.Construct].flatMap((kind) =>
    checker.getSignaturesOfType(type, kind),
  );
  return [
    ...[...membersOf(type, checker)]
      .filter(([, member]) => !isForeign(member))
      .map(([name, member]) => step(`.${name}`, checker.getTypeOfSymbol(member))),
    ...checker.getIndexInfosOfType(type).map(({ valueType }) => step('[]', valueType)),
    ...signatures.flatMap((signature) => [
      ...signature.parameters.map((_, index) =>
        step(`(${index})`, checker.getParameterType(signature, index), opposite),
      ),
      step('()', checker.getReturnTypeOfSignature(signature)),
    ]),
  ];
}
