import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  API,
  type Checker,
  type Symbol as Declaration,
  type Signature,
  SignatureKind,
  SymbolFlags,
  type Type,
  TypeFlags,
} from 'typescript/sync';

export const repositoryRoot = join(import.meta.dirname, '../../../..');

export type Kind = 'undefined' | 'null' | 'number' | 'string' | 'boolean' | 'literal' | 'function' | 'object' | 'any';

const kindsByFlag: readonly (readonly [TypeFlags, Kind])[] = [
  [TypeFlags.Any | TypeFlags.Unknown | TypeFlags.Never | TypeFlags.Instantiable, 'any'],
  [TypeFlags.Undefined | TypeFlags.Void, 'undefined'],
  [TypeFlags.Null, 'null'],
  [TypeFlags.NumberLike, 'number'],
  [TypeFlags.String, 'string'],
  [TypeFlags.BooleanLike, 'boolean'],
  [TypeFlags.StringLiteral | TypeFlags.BigIntLike, 'literal'],
];

export interface Member {
  readonly name: string;
  readonly shape: Shape;
  readonly isOptional: boolean;
}

export interface Call {
  /** The place of the declaration, which is the same for every way to reach the function. */
  readonly id: string;
  readonly file: string;
  readonly isConstructor: boolean;
  readonly parameters: readonly (Member & { readonly isRest: boolean })[];
  /** Awaited. */
  readonly result: Shape;
  readonly allowsPromise: boolean;
}

/** A type of the compiler, read on demand. */
export class Shape {
  readonly #type: Type;
  readonly #checker: Checker;

  constructor(type: Type | undefined, checker: Checker) {
    const given = type ?? checker.getUnknownType();
    const isGeneric = (given.flags & TypeFlags.Instantiable) !== 0;
    this.#type = (isGeneric && checker.getBaseConstraintOfType(given)) || given;
    this.#checker = checker;
  }

  get name(): string {
    return (this.#type.getAliasSymbol() ?? this.#type.getSymbol())?.name ?? '';
  }

  /** The same for all instances of a generic class or interface. */
  get id(): number {
    const symbol = this.#type.getSymbol();
    return symbol !== undefined && symbol.flags & (SymbolFlags.Class | SymbolFlags.Interface)
      ? symbol.id
      : -this.#type.id;
  }

  get literal(): string | undefined {
    return this.#type.isStringLiteralType() ? this.#type.value : undefined;
  }

  /** The members of a union, or else this type. */
  get alternatives(): readonly Shape[] {
    return this.#type.isUnionType() ? this.#type.getTypes().flatMap((type) => this.#of(type).alternatives) : [this];
  }

  get kinds(): ReadonlySet<Kind> {
    return new Set(this.alternatives.map((each) => each.kind));
  }

  get kind(): Kind {
    const type = this.#type;
    // A branded number is an intersection. A generic part does not widen the other parts.
    const parts = type.isIntersectionType() ? type.getTypes().map((each) => each.flags) : [];
    const flags = parts.reduce((all, each) => all | (each & ~TypeFlags.Instantiable), 0) || type.flags;
    if (flags & TypeFlags.TemplateLiteral) return 'string';
    const kind = kindsByFlag.find(([flag]) => flags & flag)?.[1];
    return kind ?? (this.#signatures().length > 0 ? 'function' : 'object');
  }

  /** The properties that this repository declares. */
  get members(): readonly Member[] {
    return this.#checker
      .getPropertiesOfType(this.#type)
      .filter(({ name, declarations }) => !/^(__[@#]|#|prototype$)/.test(name) && !declarations.some(isForeign))
      .map((property) => ({
        name: property.name,
        shape: this.#of(this.#checker.getTypeOfSymbol(property)),
        isOptional: (property.flags & SymbolFlags.Optional) !== 0,
      }));
  }

  /** The type of the items of an array, or of the values of a record. */
  get item(): Shape | undefined {
    const [index] = this.#checker.getIndexInfosOfType(this.#type);
    return index && this.#of(index.valueType);
  }

  /** One for each overload. */
  get calls(): readonly Call[] {
    return this.#signatures().map((signature) => {
      const declaration = signature.declaration ?? this.#type.getSymbol()?.declarations[0];
      const parameters = signature.getParameters().map((parameter, index, all) => {
        const isRest = signature.hasRestParameter && index === all.length - 1;
        const shape = this.#of(this.#checker.getParameterType(signature, index));
        return { name: parameter.name, shape, isRest, isOptional: isRest || isOptionalParameter(parameter) };
      });
      const result = this.#of(chosenInterface(this.#checker.getReturnTypeOfSignature(signature)));
      return {
        id: `${declaration?.path}:${declaration?.index}`,
        file: declaration?.path ?? '',
        isConstructor: signature.isConstruct,
        parameters,
        result: result.#awaited(),
        allowsPromise: result.alternatives.some((each) => each.#awaited() !== each),
      };
    });
  }

  /** The alternatives of a callback's result, whether or not it is a promise. */
  get awaitedAlternatives(): readonly Shape[] {
    return this.alternatives.flatMap((each) => each.#awaited().alternatives);
  }

  /** Whether `{}` has this type. */
  get allowsEmptyObject(): boolean {
    const properties = this.#checker.getPropertiesOfType(this.#type);
    return this.kind === 'object' && properties.every(({ flags }) => flags & SymbolFlags.Optional);
  }

  #awaited(): Shape {
    const type = this.#type;
    const isPromise = type.isTypeReference() && /^Promise(Like)?$/.test(type.getSymbol()?.name ?? '');
    return isPromise ? this.#of(this.#forCallers(this.#checker.getTypeArguments(type)[0])) : this;
  }

  /** Of the client's `Passed` type, whose constraint is for test doubles, the type that a program gets. */
  #forCallers(type: Type | undefined): Type | undefined {
    const choices = type?.isIndexedAccessType() ? this.#checker.getPropertiesOfType(type.getObjectType()) : [];
    const call = choices.find(({ name }) => name === 'call');
    return call === undefined ? type : this.#checker.getTypeOfSymbol(call);
  }

  #signatures(): readonly Signature[] {
    return [SignatureKind.Call, SignatureKind.Construct].flatMap((kind) =>
      this.#checker.getSignaturesOfType(this.#type, kind),
    );
  }

  #of(type: Type | undefined): Shape {
    return new Shape(type, this.#checker);
  }
}

/** Of the two interfaces between which `cluster.queue` chooses by its type arguments, the second has all members. */
function chosenInterface(type: Type | undefined): Type | undefined {
  const second = type?.isConditionalType() ? type.getFalseType() : undefined;
  return (second?.getSymbol()?.flags ?? 0) & SymbolFlags.Interface ? second : type;
}

function isForeign({ path }: { readonly path: string }): boolean {
  return /\/node_modules\/|\/lib\.[\w.]+\.d\.ts$/.test(path);
}

function isOptionalParameter({ valueDeclaration }: Declaration): boolean {
  const node = valueDeclaration?.resolve() as { questionToken?: object; initializer?: object } | undefined;
  return (node?.questionToken ?? node?.initializer) !== undefined;
}

export interface Compiler {
  /** The types of a module's exports. */
  exportsOf(file: string): ReadonlyMap<string, Shape>;
  close(): void;
}

/** Opens source files with the compiler, which checks only the types that are asked for. */
export function openCompiler(files: readonly string[]): Compiler {
  const directory = mkdtempSync(join(tmpdir(), 'streambus-misuse-'));
  const config = join(directory, 'tsconfig.json');
  const compilerOptions = { noEmit: true, composite: false, typeRoots: [join(repositoryRoot, 'node_modules/@types')] };
  writeFileSync(
    config,
    JSON.stringify({ extends: join(repositoryRoot, 'tsconfig.base.json'), compilerOptions, files }),
  );
  const api = new API();
  const project = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config);
  rmSync(directory, { recursive: true });
  if (project === undefined) throw new Error(`the compiler does not open ${files.join(', ')}`);
  const { program, checker } = project;
  return {
    exportsOf(file) {
      const source = program.getSourceFile(file);
      const module = source && checker.getSymbolAtLocation(source);
      if (module === undefined) throw new Error(`${file} exports nothing`);
      const shapes = checker.getExportsOfModule(module).flatMap((exported) => {
        const declared = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
        if ((declared.flags & SymbolFlags.Value) === 0) return [];
        return [[exported.name, new Shape(checker.getTypeOfSymbol(declared), checker)] as const];
      });
      return new Map(shapes);
    },
    close: () => api.close(),
  };
}
