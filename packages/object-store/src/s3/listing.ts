import { elementOf, elementsOf } from '../http/xml.ts';
import { type ListPage, maxPageSize } from '../store/object-store.ts';

/** A response of ListObjectsV2, with whole keys. */
export interface Listing extends ListPage {
  /** Undefined on the last page. */
  readonly nextToken: string | undefined;
}

/**
 * Parses a ListObjectsV2 response. Callers delete data based on what is absent from a listing, so anything doubtful is
 * rejected.
 *
 * @param sent - the prefix and continuation token of the request
 * @returns the reason if the body is not a complete listing
 */
export function parseListing(
  text: string,
  sent: { readonly prefix: string; readonly token: string | undefined },
): Listing | string {
  if (!/<ListBucketResult[\s>]/.test(text) || !text.includes('</ListBucketResult>'))
    return 'the response is not a complete ListBucketResult';
  const isTruncated = elementOf(text, 'IsTruncated');
  const token = elementOf(text, 'NextContinuationToken') ?? '';
  const continues = isTruncated === undefined ? token !== '' : isTruncated !== 'false';
  const nextToken = continues ? token : undefined;
  if (nextToken !== undefined && (nextToken === '' || nextToken === sent.token))
    return 'the listing is truncated, and has no new continuation token';
  const isEncoded = elementOf(text, 'EncodingType') === 'url';
  const keyOf = (content: string, name: string): string => {
    const key = elementOf(content, name) ?? '';
    return isEncoded ? decodeKey(key) : key;
  };
  const objects = Array.from(elementsOf(text, 'Contents'), (content) => ({
    key: keyOf(content, 'Key'),
    sizeBytes: Number(elementOf(content, 'Size')),
  }));
  const folders = Array.from(elementsOf(text, 'CommonPrefixes'), (content) => keyOf(content, 'Prefix'));
  if ([...objects.map(({ key }) => key), ...folders].some((key) => key === '' || !key.startsWith(sent.prefix)))
    return 'the listing has a key that is invalid or outside of the prefix';
  if (objects.some(({ sizeBytes }) => !Number.isSafeInteger(sizeBytes))) return 'the listing has an invalid size';
  if (isTruncated === undefined && !continues && objects.length + folders.length >= maxPageSize)
    return 'the listing is full, and does not say whether it is truncated';
  return { objects, folders, nextToken };
}

/** @returns the empty string for a malformed key */
function decodeKey(key: string): string {
  try {
    return decodeURIComponent(key.replaceAll('+', ' '));
  } catch {
    return '';
  }
}
