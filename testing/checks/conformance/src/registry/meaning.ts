import { isJsonObject } from '@streambus/runtime';

const primitives = new Set(['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string']);

/** What a schema says, without whitespace, comments, the order of keys and short names of Avro types. */
export function meaningOf(text: string): string {
  try {
    return JSON.stringify(sortKeys(fullNames(JSON.parse(text), '')));
  } catch {
    const plain = text.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, ' ');
    return (plain.match(/"(?:[^"\\]|\\.)*"|[\w.]+|[^\s\w]/g) ?? []).join(' ');
  }
}

/** An Avro schema with its names written in full, and `int` for `{"type": "int"}`. Other JSON stays as it is. */
function fullNames(schema: unknown, namespace: string): unknown {
  if (typeof schema === 'string') return primitives.has(schema) ? schema : fullName(schema, namespace);
  if (Array.isArray(schema)) return schema.map((branch) => fullNames(branch, namespace));
  if (!isJsonObject(schema)) return schema;
  const { type, name } = schema;
  if (['record', 'enum', 'fixed'].includes(type as string) && typeof name === 'string') {
    const { namespace: own = namespace, fields, ...rest } = schema;
    const full = fullName(name, own as string);
    const inner = full.slice(0, Math.max(0, full.lastIndexOf('.')));
    const named = { ...rest, name: full };
    if (!Array.isArray(fields)) return named;
    return { ...named, fields: fields.map((field) => ({ ...field, type: fullNames(field.type, inner) })) };
  }
  if (type === 'array' && primitives.has(String((schema['items'] as { type?: string })?.type ?? schema['items'])))
    return { ...schema, items: fullNames(schema['items'], namespace) };
  if (type === 'map') return { ...schema, values: fullNames(schema['values'], namespace) };
  return Object.keys(schema).length === 1 && primitives.has(type as string) ? type : schema;
}

function fullName(name: string, namespace: string): string {
  return name.includes('.') || namespace === '' ? name : `${namespace}.${name}`;
}

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((key) => [key, sortKeys(value[key])]),
  );
}
