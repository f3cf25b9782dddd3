import { murmur2 } from '@platformatic/kafka';
import { partitionOfKey } from '@streambus/kafka';
import { expect, it } from 'vitest';

it('sends a key to the partition that clients choose', () => {
  // Lengths with every rest of the division by 4, and letters of several bytes.
  const keys = ['', 'k', 'id', 'key', 'four', 'customer-7', 'größer', '顧客', 'a'.repeat(1001)];
  expect(keys.map((key) => partitionOfKey(Buffer.from(key), 12))).toEqual(
    keys.map((key) => (murmur2(Buffer.from(key)) & 0x7fffffff) % 12),
  );
});
