/** Reserved words, and the names that TypeScript or its standard library already defines. */
const taken = `
  any as await bigint boolean break case catch class const continue debugger default delete do else enum eval export
  extends false finally for function if implements import in infer instanceof interface intrinsic keyof let never new
  null number object package private protected public readonly return static string super switch symbol this throw true
  try typeof undefined unique unknown var void while with yield arguments globalThis Uint8Array`
  .trim()
  .split(/\s+/);

const maxNestedDeclarations = 20;

export interface Property {
  readonly name: string;
  readonly type: string;
  readonly isOptional?: boolean;
}

/** Collects TypeScript declarations. Schema text enters them only as identifiers and string literals. */
export class TypeWriter {
  readonly #declarations: string[] = [];
  readonly #names = new Map<object, string>();
  readonly #postponed: (() => void)[] = [];
  #depth = 0;
  readonly #used = new Set(taken);
  readonly #lastNumbers = new Map<string, number>();

  /** All declarations, in the order in which they were declared. */
  get text(): string {
    for (let write = this.#postponed.pop(); write !== undefined; write = this.#postponed.pop()) write();
    return this.#declarations.join('\n');
  }

  /**
   * Declares a type once.
   *
   * @param key - identifies the type, which may be recursive
   * @param wanted - the preferred name; a number is appended if it is taken
   * @param describe - returns the text after the name, such as ` = 'A' | 'B';`
   * @returns its name
   */
  declare(key: object, wanted: string, kind: 'interface' | 'type', describe: (name: string) => string): string {
    const known = this.#names.get(key);
    if (known !== undefined) return known;
    const name = this.#choose(wanted);
    this.#names.set(key, name);
    const place = this.#declarations.push('') - 1;
    const write = (): void => {
      this.#depth++;
      this.#declarations[place] = `export ${kind} ${name}${describe(name)}\n`;
      this.#depth--;
    };
    // A long chain of types would overflow the stack.
    if (this.#depth < maxNestedDeclarations) write();
    else this.#postponed.push(write);
    return name;
  }

  #choose(wanted: string): string {
    const plain = wanted.replaceAll(/\W+/g, '_').replace(/^(?=\d|$)/, 'Type');
    let name = plain;
    let number = this.#lastNumbers.get(plain) ?? 1;
    while (this.#used.has(name)) name = `${plain}${++number}`;
    this.#lastNumbers.set(plain, number);
    this.#used.add(name);
    return name;
  }
}

/** The body of an interface. */
export function bodyOf(properties: readonly Property[], more: readonly string[] = []): string {
  const lines = properties.map(
    ({ name, type, isOptional }) => `  readonly ${nameOf(name)}${isOptional === true ? '?' : ''}: ${type};`,
  );
  return ` {\n${[...lines, ...more.map((line) => `  ${line}`)].map((line) => `${line}\n`).join('')}}`;
}

export function nameOf(property: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(property) ? property : literal(property);
}

export function literal(value: unknown): string {
  return JSON.stringify(value);
}

export function unionOf(types: readonly string[]): string {
  return types.length === 0 ? 'never' : [...new Set(types)].join(' | ');
}

export function listOf(type: string): string {
  return `readonly ${/[ |&]/.test(type) ? `(${type})` : type}[]`;
}

export function mapOf(type: string): string {
  return `{ readonly [key: string]: ${type} }`;
}
