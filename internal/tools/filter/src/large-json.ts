const [quote, backslash, comma, colon, openArray, closeArray, openObject, closeObject] = Buffer.from('"\\,:[]{}');

/**
 * Finds the member of a JSON object, or the element of an array, without parsing the rest. It does not validate.
 *
 * @param json - an object or an array, possibly after whitespace
 * @returns the JSON of the member; undefined if there is none
 */
export function findMember(json: Buffer, name: string): Buffer | undefined {
  let found: Buffer | undefined;
  let [depth, index, start, colonAt] = [0, 0, 0, -1];
  const endMember = (end: number): void => {
    const isWanted = colonAt < 0 ? String(index) === name : isName(json.subarray(start, colonAt), name);
    // As in JSON.parse, the last of several members with one name counts.
    if (isWanted) found = json.subarray(Math.max(start, colonAt + 1), end);
    [index, start, colonAt] = [index + 1, end + 1, -1];
  };
  for (let at = 0; at < json.length; at++) {
    const byte = json[at];
    if (byte === quote) at = endOfString(json, at);
    else if (byte === openArray || byte === openObject) {
      if (++depth === 1) start = at + 1;
    } else if (byte === closeArray || byte === closeObject) {
      if (--depth === 0) endMember(at);
    } else if (depth === 1 && byte === colon) colonAt = at;
    else if (depth === 1 && byte === comma) endMember(at);
  }
  return found;
}

function endOfString(json: Buffer, start: number): number {
  let at = start + 1;
  while (at < json.length && json[at] !== quote) at += json[at] === backslash ? 2 : 1;
  return at;
}

function isName(json: Buffer, name: string): boolean {
  return json.length >= name.length && JSON.parse(json.toString()) === name;
}
