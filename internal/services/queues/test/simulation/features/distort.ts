type ArgumentsOf<Method> = Method extends (...parameters: infer All) => unknown ? All : never;

/** Changes the arguments of a method, until the result is disposed of. */
export function distort<Prototype, Name extends keyof Prototype>(
  prototype: Prototype,
  name: Name,
  change: (...parameters: ArgumentsOf<Prototype[Name]>) => unknown[],
): Disposable {
  const original = prototype[name];
  prototype[name] = function (this: Prototype, ...parameters: ArgumentsOf<Prototype[Name]>): unknown {
    return (original as (...all: unknown[]) => unknown).apply(this, change(...parameters));
  } as Prototype[Name];
  return {
    [Symbol.dispose]() {
      prototype[name] = original;
    },
  };
}
