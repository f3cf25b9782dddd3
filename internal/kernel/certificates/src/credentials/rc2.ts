/** The permutation of RFC 2268 section 2. */
const piTable = Buffer.from(
  `d978f9c419ddb5ed28e9fd794aa0d89dc67e37832b76538e624c6488448bfba2179a59f587b34f1361456d8d09817d32
   bd8f40eb86b77b0bf09521225c6b4e8254d66593ce60b21c7356c014a78cf1dc1275ca1f3bbee4d1423dd430a33cb626
   6fbf0eda4669075727f21d9bbc944303f811c7f690ef3ee706c3d52fc8661ed708e8eade8052eef784aa72ac354d6a2a
   961ad2715a1549744b9fd05e0418a4ecc2e0416e0f51cbcc2491af50a1f47039997c3a8523b8b47afc02365b25559731
   2d5dfa98e38a92ae05df2910676cbac9d300e6cfe19ea82c6316013f58e289a90d38341bab33ffb0bb480c5fb9b1cd2e
   c5f3db47e5a59c770aa62068fe7fc1ad`.replace(/\s/g, ''),
  'hex',
);

const blockBytes = 8;

/**
 * Decrypts RC2 in CBC mode (RFC 2268), which OpenSSL 3 no longer does by default. Older versions of Java, macOS and
 * OpenSSL encrypt the certificates of PKCS#12 files with it; those are not secret.
 */
export function decryptRc2(data: Uint8Array, key: Uint8Array, iv: Uint8Array): Uint8Array {
  const words = expandKey(key);
  const plain = new Uint8Array(data.length);
  let previous = iv;
  for (let at = 0; at + blockBytes <= data.length; at += blockBytes) {
    const block = data.subarray(at, at + blockBytes);
    decryptBlock(block, words).forEach((byte, index) => {
      plain[at + index] = byte ^ (previous[index] ?? 0);
    });
    previous = block;
  }
  return plain.subarray(0, plain.length - (plain.at(-1) ?? 0));
}

/** RFC 2268 section 2; the effective length is that of the key. */
function expandKey(key: Uint8Array): Uint16Array {
  const bytes = new Uint8Array(128);
  bytes.set(key);
  const pi = (index: number): number => piTable[index & 0xff] ?? 0;
  const at = (index: number): number => bytes[index] ?? 0;
  for (let index = key.length; index < 128; index++) bytes[index] = pi(at(index - 1) + at(index - key.length));
  bytes[128 - key.length] = pi(at(128 - key.length));
  for (let index = 127 - key.length; index >= 0; index--) bytes[index] = pi(at(index + 1) ^ at(index + key.length));
  return Uint16Array.from({ length: 64 }, (_, index) => at(2 * index) + 256 * at(2 * index + 1));
}

/** RFC 2268 section 4. */
function decryptBlock(block: Uint8Array, key: Uint16Array): Uint8Array {
  const view = new DataView(block.buffer, block.byteOffset, blockBytes);
  const words = Uint16Array.from({ length: 4 }, (_, index) => view.getUint16(2 * index, true));
  const word = (index: number): number => words[(index + 4) % 4] ?? 0;
  const shifts = [1, 2, 3, 5];
  let next = 63;
  const mix = (): void => {
    for (let index = 3; index >= 0; index--) {
      const shift = shifts[index] ?? 0;
      const rotated = (word(index) >>> shift) | (word(index) << (16 - shift));
      const mixed = (word(index - 1) & word(index - 2)) + (~word(index - 1) & word(index - 3));
      words[index] = rotated - (key[next--] ?? 0) - mixed;
    }
  };
  const mash = (): void => {
    for (let index = 3; index >= 0; index--) words[index] = word(index) - (key[word(index - 1) & 63] ?? 0);
  };
  for (let round = 0; round < 16; round++) {
    if (round === 5 || round === 11) mash();
    mix();
  }
  return new Uint8Array(words.buffer);
}
