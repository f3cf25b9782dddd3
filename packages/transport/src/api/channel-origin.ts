const origin = Symbol.for('@streambus/transport/origin');
const thisCopy = Symbol();

interface Definition {
  readonly name: string;
  readonly [origin]?: { readonly copy: symbol; readonly kind: 'channel' | 'request' };
}

/** Records which copy of this package has made a definition. A spread does not inherit that. */
export function markOrigin<Made extends { readonly name: string }>(
  definition: Made,
  kind: 'channel' | 'request',
): Made {
  return Object.defineProperty(definition, origin, { value: { copy: thisCopy, kind } });
}

/**
 * Finds the definition that a bundler has duplicated together with this package. Within one copy of the package, a
 * second definition of a name is a mistake, and may have other types.
 */
export function findOriginal<Own extends { readonly name: string }>(own: Iterable<Own>, given: Own): Own | undefined {
  const made = originOf(given);
  if (made === undefined) return undefined;
  for (const each of own) {
    if (each.name !== given.name) continue;
    const original = originOf(each);
    return original?.kind === made.kind && original.copy !== made.copy ? each : undefined;
  }
  return undefined;
}

const originOf = (definition: Definition | undefined): Definition[typeof origin] => definition?.[origin];
