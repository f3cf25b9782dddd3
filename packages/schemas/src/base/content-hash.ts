import { isDate, isUint8Array } from '@streambus/runtime';

/** Deeper parts are ignored, which also ends cycles. */
const maxDepth = 4;

/** A 32-bit hash that is the same for a value and its copy through JSON, in any order of properties. */
export function hashContent(value: unknown, depth = 0): number {
  if (isDate(value)) return hashContent(value.toJSON());
  if (typeof value === 'string') return hashText(value);
  if (typeof value === 'boolean') return hashText(String(value));
  if (typeof value === 'number' || typeof value === 'bigint')
    return Number.isFinite(Number(value)) ? hashText(String(Number(value))) : 0;
  if (typeof value !== 'object' || value === null || depth === maxDepth) return 0;
  let sum = 1;
  for (const part of isUint8Array(value) ? value : Object.values(value)) sum = (sum + hashContent(part, depth + 1)) | 0;
  return sum;
}

/** FNV-1a over UTF-16 code units. */
function hashText(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}
