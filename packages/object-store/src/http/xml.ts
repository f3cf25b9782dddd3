const entities = new Map(Object.entries({ lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" }));

/** The text of the first element with this name. Enough for the responses of S3, whose elements have no attributes. */
export function elementOf(text: string, name: string): string | undefined {
  return elementsOf(text, name).next().value;
}

/** The contents of all elements with this name, which do not contain each other. */
export function* elementsOf(text: string, name: string): Generator<string, undefined, undefined> {
  const [open, close] = [`<${name}>`, `</${name}>`];
  for (let at = text.indexOf(open); at >= 0; at = text.indexOf(open, at)) {
    const end = text.indexOf(close, at);
    if (end < 0) return;
    const content = text.slice(at + open.length, end);
    yield content.includes('<') ? content : decode(content);
    at = end;
  }
}

function decode(text: string): string {
  return text.replace(/&(?:#x([0-9a-f]+)|#([0-9]+)|(\w+));/gi, (all: string, hex, decimal, name) => {
    if (name !== undefined) return entities.get(String(name)) ?? all;
    const point = hex === undefined ? Number(decimal) : Number.parseInt(String(hex), 16);
    return point <= 0x10ffff ? String.fromCodePoint(point) : all;
  });
}
