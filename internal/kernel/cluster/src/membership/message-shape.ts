/** Returns the name of the first field that is wrong; undefined if there is none. */
export type Shape = (value: unknown, name: string) => string | undefined;

const where =
  (isRight: (value: unknown) => boolean): Shape =>
  (value, name) =>
    isRight(value) ? undefined : name;

export const text: Shape = where((value) => typeof value === 'string');

export const number: Shape = where((value) => typeof value === 'number');

export const flag: Shape = where((value) => typeof value === 'boolean');

export const nodeId: Shape = where((value) => Number.isSafeInteger(value) && Number(value) >= 1);

export const optional =
  (shape: Shape): Shape =>
  (value, name) =>
    value === undefined ? undefined : shape(value, name);

export const list =
  (shape: Shape, minLength = 0): Shape =>
  (value, name) => {
    if (!Array.isArray(value) || value.length < minLength) return name;
    return firstOf(value.keys(), (index) => shape(value[index], `${name}[${index}]`));
  };

export const object =
  (fields: Readonly<Record<string, Shape>>): Shape =>
  (value, name) => {
    if (typeof value !== 'object' || value === null) return name;
    const given: Readonly<Record<string, unknown>> = { ...value };
    return firstOf(Object.entries(fields), ([field, shape]) => shape(given[field], `${name}.${field}`));
  };

/** An object whose field `type` names one of these shapes. */
export const oneOf =
  (shapes: Readonly<Record<string, Shape>>): Shape =>
  (value, name) => {
    const { type } = Object(value) as { readonly type?: unknown };
    const shape = typeof type === 'string' && Object.hasOwn(shapes, type) ? shapes[type] : undefined;
    return shape === undefined ? `${name}.type` : shape(value, name);
  };

function firstOf<Item>(items: Iterable<Item>, find: (item: Item) => string | undefined): string | undefined {
  for (const item of items) {
    const found = find(item);
    if (found !== undefined) return found;
  }
  return undefined;
}
