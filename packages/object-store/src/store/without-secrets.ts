/** Quotes an invalid location or URL for a message, without its user info and query, which may hold credentials. */
export function quoteWithoutSecrets(text: string): string {
  return JSON.stringify(text.replace(/^(\w+:\/\/)?.*@/s, '$1***@').replace(/\?.*/s, '?***'));
}
