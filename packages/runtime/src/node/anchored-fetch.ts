import type { IncomingMessage } from 'node:http';
import type { RequestOptions } from 'node:https';
import { withTrustAnchors } from './trust-anchors.ts';

/**
 * `fetch` that also trusts an intermediate CA in `NODE_EXTRA_CA_CERTS` without its root. From a server that is trusted
 * only in that way, it follows no redirect.
 */
export async function fetchWithTrustAnchors(url: string | URL, init: RequestInit = {}): Promise<Response> {
  try {
    return await fetch(url, init);
  } catch (thrown) {
    // The chain has reached a trusted certificate that is not a root. The server has not received the request.
    const lacksRoot =
      (thrown as { cause?: { code?: unknown } } | undefined)?.cause?.code === 'UNABLE_TO_GET_ISSUER_CERT';
    const options = lacksRoot && /^https:/i.test(`${url}`) ? withTrustAnchors<RequestOptions>({}) : {};
    if (options.ca === undefined) throw thrown;
    return send(new Request(url, init), options).catch((cause: unknown) => {
      init.signal?.throwIfAborted();
      throw new TypeError('fetch failed', { cause });
    });
  }
}

/** `fetch` takes no TLS options. */
async function send(request: Request, options: RequestOptions): Promise<Response> {
  const { url, method, signal } = request;
  const headers = Object.fromEntries(request.headers);
  const body = Buffer.from(await request.arrayBuffer());
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = process.getBuiltinModule('node:https').request(url, { ...options, method, headers, signal }, resolve);
    sent.on('error', reject).end(body);
  });
  const content = Buffer.concat(await response.toArray());
  return new Response(content.length === 0 ? null : content, {
    status: response.statusCode ?? 0,
    headers: Object.entries(response.headers).map(([name, value]): [string, string] => [name, `${value}`]),
  });
}
