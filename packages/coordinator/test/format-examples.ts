/** The bytes of the lines of an example that begin with `part`. */
export function exampleBytes(lines: string, part: 'key' | 'value'): Uint8Array {
  const columns = [...lines.matchAll(new RegExp(`^${part} +((?:(?:[0-9a-f]{2})+ +)+)`, 'gm'))];
  return Buffer.from(columns.map(([, bytes = '']) => bytes.replaceAll(' ', '')).join(''), 'hex');
}

export function hex(bytes: Uint8Array | null): string {
  return Buffer.from(bytes ?? []).toString('hex');
}
