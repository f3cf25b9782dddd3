import { expect, it } from 'vitest';
import { murmur2, partitionOfKey } from './murmur2.ts';

it('agrees with the hashes that the tests of Apache Kafka have', () => {
  // org.apache.kafka.common.utils.UtilsTest.testMurmur2
  const expected: Readonly<Record<string, number>> = {
    '21': -973932308,
    foobar: -790332482,
    'a-little-bit-long-string': -985981536,
    'a-little-bit-longer-string': -1486304829,
    lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8: -58897971,
    abc: 479470107,
  };
  for (const [text, hash] of Object.entries(expected)) expect(murmur2(Buffer.from(text)) | 0, text).toBe(hash);
});

it('gives each key one of the partitions', () => {
  expect(partitionOfKey(Buffer.from('21'), 10)).toBe((-973932308 & 0x7fffffff) % 10);
});
