/** A request of a recorded story, with the response of Confluent's registry. */
export interface StoryRequest {
  readonly line: number;
  readonly method: string;
  /** With the query. `$NAME` stands for a remembered value. */
  readonly path: string;
  /** Sent as it is if `isRaw`, otherwise JSON in which a schema may be written as JSON too. */
  readonly body: string;
  readonly isRaw: boolean;
  readonly contentType: string;
  readonly accept: string;
  /** Whether lists of the response may have another order, and further elements. */
  readonly isUnordered: boolean;
  readonly mayHaveMore: boolean;
  readonly response: StoryResponse;
  /** Fields of the response to remember, by name. */
  readonly lets: ReadonlyMap<string, string>;
}

/** The body is undefined, a text, or JSON. */
export interface StoryResponse {
  readonly status: number;
  readonly body: unknown;
}

/** A recorded story: texts with names, and requests in order. */
export interface Story {
  readonly texts: ReadonlyMap<string, string>;
  readonly requests: readonly StoryRequest[];
}

const mediaType = 'application/vnd.schemaregistry.v1+json';

/** Reads a file of `recordings/registry`. Blocks are parted by empty lines. */
export function parseStory(content: string): Story {
  const texts = new Map<string, string>();
  const requests: StoryRequest[] = [];
  let line = 1;
  for (const block of content.split(/(\n(?:[ \t]*\n)+)/)) {
    const lines = block.trim() === '' ? [] : block.trimEnd().split('\n');
    const start = lines.findIndex((text) => !text.startsWith('#'));
    const [command = '', ...rest] = lines.slice(start < 0 ? lines.length : start);
    const name = /^text (\S+)$/.exec(command)?.[1];
    if (name !== undefined) texts.set(name, rest.join('\n'));
    else if (command !== '') requests.push(parseRequest(line + start, command, rest));
    line += block.split('\n').length - 1;
  }
  return { texts, requests };
}

function parseRequest(line: number, command: string, lines: readonly string[]): StoryRequest {
  const [method = '', path = '', ...words] = command.split(' ');
  const after = (word: string): string | undefined => words[words.indexOf(word) + 1 || words.length];
  // A part with a name is the response of another registry.
  const [body = '', response = ''] = lines.join('\n').split(/^----.*$\n?/m);
  const lets = words.flatMap((word, index) => (word === 'let' ? [(words[index + 1] ?? '').split('=')] : []));
  return {
    line,
    method,
    path,
    body: body.trimEnd(),
    isRaw: words.includes('raw'),
    contentType: after('type') ?? mediaType,
    accept: after('accept') ?? mediaType,
    isUnordered: words.includes('unordered') || words.includes('some'),
    mayHaveMore: words.includes('some'),
    response: parseResponse(response),
    lets: new Map(lets.map(([name = '', field = '']) => [name, field])),
  };
}

function parseResponse(text: string): StoryResponse {
  const [, status = '', body = ''] = /^(\d{3})\s*([\s\S]*)$/.exec(text.trim()) ?? [];
  return {
    status: Number(status),
    body: body === '' ? undefined : JSON.parse(body.startsWith('text ') ? body.slice(5) : body),
  };
}
