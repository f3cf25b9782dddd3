/** What a block asks for. */
export type Command =
  | { readonly kind: 'wait'; readonly milliseconds: number }
  | { readonly kind: 'close'; readonly connection: string }
  | {
      readonly kind: 'login';
      readonly connection: string;
      readonly mechanism: string;
      readonly user: string;
      readonly password: string;
    }
  | ({ readonly kind: 'receive'; readonly connection: string } & Shown)
  | ({
      readonly kind: 'send';
      readonly connection: string;
      readonly api: string;
      readonly version: number;
      readonly clientId: string;
      /** Goes on without the response. */
      readonly isLater: boolean;
      /** Asks again until the response has this value. */
      readonly until: { readonly path: string; readonly value: string } | undefined;
    } & Shown);

/** How a response is shown. */
export interface Shown {
  /** Values of the response that later blocks name. */
  readonly names: readonly { readonly name: string; readonly path: string }[];
  /** Fields whose value does not matter. */
  readonly any: ReadonlySet<string>;
  /** Lists whose order does not matter. */
  readonly sorted: readonly string[];
}

/** Reads the first line of a block. @throws Error for a word that it does not know */
export function parseCommand(line: string): Command {
  const [first = '', second = '', ...rest] = line.trim().split(/\s+/);
  if (first === 'wait') return { kind: 'wait', milliseconds: Number(second) };
  if (second === 'close') return { kind: 'close', connection: first };
  if (second === 'login') {
    const [mechanism = '', user = '', password = ''] = rest;
    return { kind: 'login', connection: first, mechanism, user, password };
  }
  if (second === '?') return { kind: 'receive', connection: first, ...readWords(rest) };
  const [version = '', ...words] = rest;
  return { kind: 'send', connection: first, api: second, version: Number(version), ...readWords(words) };
}

function readWords(words: readonly string[]) {
  const names: { readonly name: string; readonly path: string }[] = [];
  const any = new Set<string>();
  const sorted: string[] = [];
  let clientId = 'interactions';
  let isLater = false;
  let until: { readonly path: string; readonly value: string } | undefined;
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '&') {
      isLater = true;
      continue;
    }
    const value = rest.shift() ?? '';
    const [left = '', right = ''] = value.split(/=(.*)/s);
    if (word === 'until') until = { path: left, value: right };
    else if (word === 'let') names.push({ name: left, path: right });
    else if (word === 'any') any.add(value);
    else if (word === 'sort') sorted.push(value);
    else if (word === 'as') clientId = value;
    else throw new Error(`a block has the word ${JSON.stringify(word)}; allowed: & until let any sort as`);
  }
  return { names, any, sorted, clientId, isLater, until };
}
