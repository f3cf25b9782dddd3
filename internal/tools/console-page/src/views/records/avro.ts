/** Decodes bytes with a schema. @throws Error when they do not fit it */
export type DecodeAvro = (bytes: Uint8Array) => string;

type Read = (reader: Reader) => string;
type Named = Readonly<Record<string, unknown>>;

const maxItems = 100_000;
const maxDepth = 100;

/**
 * Returns a function that decodes Avro's binary encoding (https://avro.apache.org/docs/1.12.0/specification/#binary-encoding) to JSON. A schema id in front, as
 * Confluent's clients write it, is skipped.
 *
 * @param schema - as JSON
 * @throws Error for a schema that is none
 */
export function compileAvro(schema: string): DecodeAvro {
  const read = compile(JSON.parse(schema), new Map(), '');
  const decode = (bytes: Uint8Array): string => {
    const reader = new Reader(bytes);
    const json = read(reader);
    if (reader.left > 0) throw new Error(`The schema does not fit: ${reader.left} bytes are left.`);
    return json;
  };
  return (bytes) => {
    if (bytes[0] !== 0 || bytes.length < 5) return decode(bytes);
    try {
      return decode(bytes.subarray(5));
    } catch {
      return decode(bytes);
    }
  };
}

class Reader {
  readonly #bytes: Uint8Array;
  #at = 0;
  #items = 0;
  depth = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get left(): number {
    return this.#bytes.length - this.#at;
  }

  take(length: number): Uint8Array {
    if (length < 0 || length > this.left) throw new Error('The schema does not fit: the content ends too early.');
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }

  long(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.take(1)[0] ?? 0;
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return BigInt.asIntN(64, (value >> 1n) ^ -(value & 1n));
    }
    throw new Error('The schema does not fit: a number is too long.');
  }

  sized(): Uint8Array {
    return this.take(Number(this.long()));
  }

  /** Reads the blocks of an array or a map. */
  items(read: () => string): string {
    const found: string[] = [];
    for (let count = this.long(); count !== 0n; count = this.long()) {
      if (count < 0n) this.long();
      for (let left = count < 0n ? -count : count; left > 0n; left--) {
        if (++this.#items > maxItems) throw new Error(`More than ${maxItems} elements are not shown.`);
        found.push(read());
      }
    }
    return found.join(',');
  }
}

const text = (bytes: Uint8Array): string => JSON.stringify(new TextDecoder().decode(bytes));
/** One character for each byte, as in Avro's own JSON. */
const binary = (bytes: Uint8Array): string =>
  JSON.stringify(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
const decimal = (value: number): string => (Number.isFinite(value) ? String(value) : `"${value}"`);
const view = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

const primitives: ReadonlyMap<unknown, Read> = new Map<unknown, Read>([
  ['null', () => 'null'],
  ['boolean', (reader) => String(reader.take(1)[0] === 1)],
  ['int', (reader) => String(reader.long())],
  ['long', (reader) => String(reader.long())],
  ['float', (reader) => decimal(view(reader.take(4)).getFloat32(0, true))],
  ['double', (reader) => decimal(view(reader.take(8)).getFloat64(0, true))],
  ['bytes', (reader) => binary(reader.sized())],
  ['string', (reader) => text(reader.sized())],
]);

function compile(schema: unknown, names: Map<string, Read>, namespace: string): Read {
  if (typeof schema === 'string') {
    const known = primitives.get(schema) ?? names.get(`${namespace}.${schema}`) ?? names.get(schema);
    return known ?? refuse(schema);
  }
  if (Array.isArray(schema)) {
    const choices = schema.map((choice) => compile(choice, names, namespace));
    return (reader) => choose(choices, reader.long())(reader);
  }
  if (typeof schema !== 'object' || schema === null) return refuse(schema);
  const named = schema as Named;
  const { type } = named;
  if (type === 'array') {
    const read = compile(named['items'], names, namespace);
    return (reader) => `[${reader.items(() => read(reader))}]`;
  }
  if (type === 'map') {
    const read = compile(named['values'], names, namespace);
    return (reader) => `{${reader.items(() => `${text(reader.sized())}:${read(reader)}`)}}`;
  }
  if (type === 'record' || type === 'error' || type === 'enum' || type === 'fixed') {
    return compileNamed(named, names, namespace);
  }
  return compile(type, names, namespace);
}

function compileNamed(schema: Named, names: Map<string, Read>, outer: string): Read {
  const name = String(schema['name']);
  const dot = name.lastIndexOf('.');
  const namespace = dot < 0 ? String(schema['namespace'] ?? outer) : name.slice(0, dot);
  const fullName = `${namespace}.${name.slice(dot + 1)}`.replace(/^\./, '');
  let read: Read = () => refuse(name);
  // A record may contain itself.
  names.set(fullName, (reader) => read(reader));
  const { type, symbols, size, fields } = schema;
  if (type === 'fixed') read = (reader) => binary(reader.take(Number(size)));
  else if (type === 'enum') {
    const known = Array.isArray(symbols) ? symbols : refuse(symbols);
    read = (reader) => JSON.stringify(choose(known, reader.long()));
  } else {
    const parts = (Array.isArray(fields) ? (fields as Named[]) : refuse(fields)).map(
      (field) => [JSON.stringify(field['name']), compile(field['type'], names, namespace)] as const,
    );
    read = (reader) => {
      if (++reader.depth > maxDepth) throw new Error(`More than ${maxDepth} records in one another are not shown.`);
      const json = parts.map(([key, readField]) => `${key}:${readField(reader)}`).join(',');
      reader.depth--;
      return `{${json}}`;
    };
  }
  return read;
}

function choose<Choice>(choices: readonly Choice[], index: bigint): Choice {
  const chosen = choices[Number(index)];
  if (chosen === undefined) throw new Error(`The schema does not fit: there is no choice ${index}.`);
  return chosen;
}

function refuse(schema: unknown): never {
  throw new Error(`${JSON.stringify(schema) ?? 'a missing part'} is not an Avro type.`);
}
