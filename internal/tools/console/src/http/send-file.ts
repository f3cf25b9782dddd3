import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { RESPONSE_ALREADY_SENT } from '@hono/node-server/utils/response';
import { fallbackTo } from '@streambus/runtime';
import type { ConsoleContext } from './environment.ts';

/** A client that does not read for this long is considered gone. */
const maxStallMs = 60_000;

interface FileDescription {
  readonly name: string;
  readonly contentType: string;
  /** Why the file may be incomplete, in ASCII. */
  readonly warnings?: readonly string[];
}

/**
 * Streams a file download, part by part as the client reads it. An error before the first part gets a normal error
 * response. A later error closes the connection, so that the browser does not treat the file as complete.
 *
 * @param parts - a part may be empty while nothing has been found
 */
export async function sendFile(
  context: ConsoleContext,
  parts: AsyncGenerator<string, void>,
  { name, contentType, warnings = [] }: FileDescription,
): Promise<Response> {
  const { outgoing } = context.env;
  const first = await parts.next();
  outgoing.writeHead(200, {
    'content-type': contentType,
    'content-disposition': `attachment; filename="${name}"`,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    ...(warnings.length > 0 && { 'streambus-warning': warnings.join('; ') }),
  });
  async function* all(): AsyncGenerator<string, void> {
    if (first.done !== true) yield first.value;
    for (;;) {
      // A search can take long until it finds something.
      outgoing.setTimeout(0);
      const part = await parts.next();
      outgoing.setTimeout(maxStallMs);
      if (part.done === true) return;
      if (part.value !== '') yield part.value;
    }
  }
  await pipeline(Readable.from(all(), { highWaterMark: 1 }), outgoing).catch(fallbackTo(undefined));
  return RESPONSE_ALREADY_SENT;
}
