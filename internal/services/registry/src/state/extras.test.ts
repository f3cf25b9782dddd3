import { expect, it } from 'vitest';
import { metadataIdentity } from './extras.ts';

it('serializes the metadata of a request once, however many versions it is compared with', () => {
  let reads = 0;
  const metadata = {
    get tags() {
      reads++;
      return { 'M.a': ['PII', 'EU'] };
    },
  };
  const sorted = metadataIdentity({ tags: { 'M.a': ['EU', 'PII'] } });
  for (let version = 0; version < 20; version++) expect(metadataIdentity(metadata)).toBe(sorted);
  expect(reads).toBe(1);
});
