const escapes: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' };

/** JSON in a string of JSON is escaped twice, and a log shipper may wrap that again. */
const maxEscapeLevels = 3;

/** Replaces the escape sequences of JSON strings, also in text that is only partly JSON. */
export function unescapeJson(text: string): string {
  return text.replace(/\\(?:u([\da-fA-F]{4})|(["\\/bfnrt]))/g, (_, code: string | undefined, letter: string) =>
    code === undefined ? (escapes[letter] ?? letter) : String.fromCharCode(Number.parseInt(code, 16)),
  );
}

/** Whether text contains, starts with or ends with other text, in any case, as it is or without JSON's escapes. */
export function hasText(text: string, method: 'includes' | 'startsWith' | 'endsWith', wanted: string): boolean {
  const folded = foldCase(wanted);
  let form = text;
  for (let level = 0; !foldCase(form)[method](folded); level++) {
    if (level === maxEscapeLevels || !form.includes('\\')) return false;
    form = unescapeJson(form);
  }
  return true;
}

/** The lower case of the Greek sigma depends on whether a word ends with it. */
function foldCase(text: string): string {
  return text.toLowerCase().replaceAll('ς', 'σ');
}
