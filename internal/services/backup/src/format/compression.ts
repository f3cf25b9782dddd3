import { promisify } from 'node:util';
import { gunzip, gunzipSync, gzip, gzipSync } from 'node:zlib';

const [gzipInThread, gunzipInThread] = [promisify(gzip), promisify(gunzip)];

/** For smaller inputs, the handoff to a thread takes longer than the work. A restore reads many small objects. */
const smallBytes = 16 * 1024;

/** gzip, which adds a checksum. */
export async function compress(bytes: Uint8Array): Promise<Uint8Array> {
  return bytes.length < smallBytes ? gzipSync(bytes) : gzipInThread(bytes);
}

/** The reverse of {@link compress}. Rejects if the bytes are damaged. */
export async function decompress(bytes: Uint8Array): Promise<Buffer> {
  return bytes.length < smallBytes ? gunzipSync(bytes) : gunzipInThread(bytes);
}
