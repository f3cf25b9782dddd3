import type { IncomingMessage } from 'node:http';
import type { RequestOptions } from 'node:https';
import { withDeadline } from '@streambus/runtime';
import { fetchWithTrustAnchors, nodeClock, withTrustAnchors } from '@streambus/runtime/node';
import { askInTurn, type Verdict } from './ask-in-turn.ts';
import { createResponseError, isSchemaResponse } from './registered-schemas.ts';

/** An error of a request. It has a status if the registry has responded. */
export type Failure = Error & {
  readonly status?: number;
  readonly proxyStatus?: number;
  readonly errorCode?: number | undefined;
};

/** Sends a GET request. @param isExpected - checks the response; by default it must be a schema */
export type Ask = (path: string, isExpected?: (body: unknown, path: string) => boolean) => Promise<unknown>;

/** TLS options, which are passed to Node's `tls.connect`. */
export interface RegistryTlsOptions {
  /** The trusted CAs, as PEM. Default: those of Node. */
  readonly ca?: string | Uint8Array | readonly (string | Uint8Array)[] | undefined;
  /** The client's certificate, as PEM. */
  readonly cert?: string | Uint8Array | undefined;
  readonly key?: string | Uint8Array | undefined;
  /** The certificate and its key as PKCS#12. */
  readonly pfx?: Uint8Array | undefined;
  readonly passphrase?: string | undefined;
  readonly servername?: string | undefined;
}

interface RequestSettings {
  readonly registry: string | readonly string[];
  readonly headers: Readonly<Record<string, string>>;
  readonly tls?: RegistryTlsOptions | undefined;
  readonly timeoutMs: number;
}

interface Target {
  readonly address: string;
  readonly authorization?: string;
}

interface TextResponse {
  readonly ok: boolean;
  readonly status: number;
  readonly text: string;
}

/** `fetch` rejects a URL with credentials, and errors must not show them. */
function splitCredentials(url: string): Target {
  if (!URL.canParse(url) || !/^https?:/i.test(url)) return { address: String(url).replace(/^.*@/s, '***@') };
  const { username, password, origin, pathname } = new URL(url);
  if (username === '' && password === '') return { address: url };
  // The parsed URL is ASCII, so each character is one byte after this.
  const bytes = `${username}:${password}`.replace(/%([\da-f]{2})/gi, (_, hex) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return { address: `${origin}${pathname.replace(/\/+$/, '')}`, authorization: `Basic ${btoa(bytes)}` };
}

/** @returns undefined if the text is not JSON */
function parseBody(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function toFailure(url: string, { ok, status }: TextResponse, body: unknown): Error {
  if (ok) return createResponseError(url);
  // A proxy has responded, so the status says nothing about the schema.
  if (body === undefined)
    return Object.assign(new Error(`${url}: status ${status}, and the response is not JSON`), {
      proxyStatus: status,
      retriable: true,
    });
  const { message, error_code: errorCode } = (body ?? {}) as { message?: string; error_code?: number };
  const retriable = status >= 500 || status === 429;
  return Object.assign(new Error(`${url}: ${message ?? `status ${status}`}`), { status, errorCode, retriable });
}

function classifyFailure(path: string, { ok, status }: TextResponse, body: unknown): Verdict {
  if (body === undefined || ok || status >= 500) return 'transient';
  // Another address would return the same client error, but it may have a schema that this one has not read yet.
  if (status !== 404) return 'final';
  // An unknown id makes a record invalid, so every address gets its whole timeout to find it.
  return path.startsWith('/schemas/') ? 'transient' : 'missing';
}

/** Creates a function that sends each request to the first address that responds. */
export function createRegistryRequest({ registry, headers, tls, timeoutMs }: RequestSettings): Ask {
  const targets = new Set([registry].flat().map(splitCredentials));
  return async (path, isExpected = isSchemaResponse) => {
    const failures: Failure[] = [];
    const found: unknown[] = [];
    const silent = new Set<Target>();
    await askInTurn([...targets], nodeClock, async (target, ended) => {
      silent.add(target);
      const { address, authorization } = target;
      let isLate = false;
      const timeoutError = (): Error => {
        isLate = true;
        return new Error(`no response in ${timeoutMs} ms`);
      };
      try {
        const sent = new Headers({ accept: 'application/vnd.schemaregistry.v1+json', ...headers });
        if (authorization !== undefined && !sent.has('authorization')) sent.set('authorization', authorization);
        const request = (signal: AbortSignal) => get(`${address.replace(/\/+$/, '')}${path}`, sent, tls, signal);
        const response = await withDeadline(request, { clock: nodeClock, timeoutMs, timeoutError, signal: ended });
        silent.delete(target);
        const body = parseBody(response.text);
        if (response.ok && isExpected(body, path)) {
          found.push(body);
          return 'final';
        }
        failures.push(toFailure(`${address}${path}`, response, body));
        return classifyFailure(path, response, body);
      } catch (thrown) {
        if (ended.aborted) return 'unreachable';
        const problem = isLate ? `does not respond within ${timeoutMs} ms` : describeFailure(address, thrown);
        failures.push(Object.assign(new Error(`${address} ${problem}`, { cause: thrown }), { retriable: true }));
        return 'unreachable';
      }
    });
    // Tried last from now on, so that a silent address delays only one lookup.
    for (const target of silent) {
      targets.delete(target);
      targets.add(target);
    }
    if (found.length > 0) return found[0];
    const refusal = failures.findLast(({ status }) => status !== undefined && status < 500);
    throw refusal ?? failures.at(-1) ?? new Error('the option "registry" of fromSubject has no URL');
  };
}

async function get(
  url: string,
  headers: Headers,
  tls: RegistryTlsOptions | undefined,
  signal: AbortSignal,
): Promise<TextResponse> {
  if (tls === undefined || !/^https:/i.test(url)) {
    const response = await fetchWithTrustAnchors(url, { headers, signal });
    return { ok: response.ok, status: response.status, text: await response.text() };
  }
  // `fetch` takes no TLS options. Requests are rare, so each has a connection of its own.
  const https = await import('node:https');
  const options = withTrustAnchors(tls as RequestOptions);
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    https
      .get(url, { ...options, headers: Object.fromEntries(headers), signal, agent: false }, resolve)
      .on('error', reject);
  });
  const { statusCode: status = 0 } = response;
  return { ok: status >= 200 && status < 300, status, text: Buffer.concat(await response.toArray()).toString() };
}

/** Says why there is no response. Only errors of the network and of TLS are quoted: others may show a header. */
function describeFailure(address: string, thrown: unknown): string {
  if (!URL.canParse(address) || !/^https?:/i.test(address)) return 'is not a URL such as http://localhost:9092';
  const error = thrown as NodeJS.ErrnoException;
  const { code, message } = (error.cause ?? error) as NodeJS.ErrnoException;
  if (typeof code !== 'string') return 'does not respond';
  const problem = `does not respond: ${message.trim() || code}`;
  if (!/^https:/i.test(address)) return problem;
  if (/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/.test(code)) return `${problem}; set "ca" in the option tls`;
  const isClosed = /ECONNRESET|EPIPE|UND_ERR_SOCKET|CERTIFICATE_REQUIRED/.test(code);
  return isClosed
    ? `${problem}; if it requires a client certificate, check "cert" and "key" in the option tls`
    : problem;
}
