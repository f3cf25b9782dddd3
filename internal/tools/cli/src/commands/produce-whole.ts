import { CliError } from '../base/errors.ts';
import type { Input } from '../records/input.ts';

/** Reads all bytes of an input, as the value of one record. @throws CliError above `maxBytes` */
export async function readWhole(input: Input, maxBytes: number, stop: AbortSignal): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of input.read(stop)) {
    size += chunk.length;
    if (size > maxBytes)
      throw new CliError(
        'CLI_FAILED',
        `${input.name || 'stdin'} is too large for a record; allowed: ${maxBytes} bytes`,
      );
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
