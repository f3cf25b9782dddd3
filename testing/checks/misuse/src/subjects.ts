import type { Cases, Example } from './cases.ts';
import { callsOf, resolve, stepsOf } from './inventory.ts';
import { Trial } from './trial.ts';
import type { Shape } from './types.ts';

/** A function of the product, ready to be called. */
export interface Target {
  readonly example: Example;
  args(): Promise<readonly unknown[]>;
  /** Resolves with the result in a box, because it may be a thenable. The trial closes it. */
  call(args: readonly unknown[]): Promise<{ readonly result: unknown }>;
  use(result: unknown): Promise<unknown>;
}

/** Evaluates names such as `openLog().append` with the examples of the functions on the way. */
export class Subjects {
  readonly #values: ReadonlyMap<string, unknown>;
  readonly #shapes: ReadonlyMap<string, Shape>;
  readonly #examples: Cases['examples'];
  readonly #constructors = new Map<string, boolean>();
  readonly #shared = new Map<string, Promise<{ readonly result: unknown }>>();
  /** Owns the shared results. */
  readonly sharedTrial = new Trial();

  constructor(values: ReadonlyMap<string, unknown>, shapes: ReadonlyMap<string, Shape>, examples: Cases['examples']) {
    this.#values = values;
    this.#shapes = shapes;
    this.#examples = examples;
  }

  async target(name: string, t: Trial): Promise<Target> {
    const { subject, value } = await this.#evaluate(stepsOf(name), t);
    if (typeof value !== 'function') throw new Error(`${name} is ${value} in this example, not a function`);
    const example = this.#exampleOf(name);
    const isConstructor = this.#isConstructor(name);
    return {
      example,
      args: () => t.wait(() => example.args(t, subject as never)),
      call: (args) =>
        t.wait(async () => {
          const result = await (isConstructor ? Reflect.construct(value, args) : Reflect.apply(value, subject, args));
          if (result !== subject) t.defer(() => (example.close ?? closeAny)(result as never));
          await example.complete?.(result as never, t);
          return { result };
        }),
      use: (result) => t.wait(() => example.use?.(result as never, t, subject as never)),
    };
  }

  async #evaluate(steps: readonly string[], t: Trial): Promise<{ subject?: unknown; value: unknown }> {
    const [before, last = ''] = [steps.slice(0, -1), steps.at(-1)];
    if (before.length === 0) return { value: this.#values.get(last) };
    if (last === '()') return { value: (await this.#resultOf(before.join(''), t)).result };
    const { value: subject } = await this.#evaluate(before, t);
    return { subject, value: Reflect.get(subject as object, last.slice(1)) };
  }

  #resultOf(name: string, t: Trial): Promise<{ readonly result: unknown }> {
    const make = async (owner: Trial) => {
      const target = await this.target(name, owner);
      return target.call(await target.args());
    };
    if (this.#exampleOf(name).isShared !== true) return make(t);
    const shared = this.#shared.get(name) ?? make(this.sharedTrial);
    this.#shared.set(name, shared);
    return shared.finally(() => t.share(this.sharedTrial));
  }

  #exampleOf(name: string): Example {
    const example = this.#examples[name] ?? (() => []);
    return typeof example === 'function' ? { args: example } : example;
  }

  #isConstructor(name: string): boolean {
    const known = this.#constructors.get(name) ?? callsOf(resolve(this.#shapes, name))[0]?.isConstructor === true;
    this.#constructors.set(name, known);
    return known;
  }
}

function closeAny(result: Readonly<Record<PropertyKey, unknown>> | undefined): unknown {
  const close = result?.[Symbol.asyncDispose] ?? result?.['close'] ?? result?.['stop'];
  return typeof close === 'function' ? close.call(result) : undefined;
}
