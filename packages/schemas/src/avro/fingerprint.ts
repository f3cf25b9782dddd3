/** The reflected polynomial, which is also the initial value (Avro specification, "Schema Fingerprints"). */
const polynomial = { high: 0xc15d_213a, low: 0xa4d7_a795 };

/** CRC-64-AVRO, the fingerprint of Avro's single-object encoding. The register has two halves, because each step on a bigint allocates. */
export function rabinFingerprint(text: string): bigint {
  let { high, low } = polynomial;
  for (const byte of new TextEncoder().encode(text)) {
    for (let bit = 0; bit < 8; bit++) {
      const carries = ((low ^ (byte >> bit)) & 1) === 1;
      low = (low >>> 1) | (high << 31);
      high >>>= 1;
      if (!carries) continue;
      low ^= polynomial.low;
      high ^= polynomial.high;
    }
  }
  return (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);
}
