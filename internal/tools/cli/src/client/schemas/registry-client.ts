import { Agent, type ClientRequest, type IncomingMessage, request as requestHttp } from 'node:http';
import { request as requestHttps, Agent as TlsAgent } from 'node:https';
import { toError } from '@streambus/runtime';
import { type ClientTlsOptions, nodeClock, withTrustAnchors } from '@streambus/runtime/node';
import type { SaslCredentials } from '@streambus/security';
import { CliError } from '../../base/errors.ts';
import { parseJson } from '../../base/parse-json.ts';
import { codeOf } from '../client-error.ts';
import { type Retry, retry } from '../reconnect.ts';

const timeoutMs = 30_000;
const connectTimeoutMs = 5000;
/** The error code for a page that is too large. */
const tooLarge = 42209;
const mediaType = 'application/vnd.schemaregistry.v1+json';

/** How a command reaches a schema registry. */
export interface RegistryAccess {
  /** `http://HOST:PORT`, optionally with a path. If a URL does not respond, the next one is tried. */
  readonly urls: readonly string[];
  readonly credentials?: SaslCredentials | undefined;
  /** For `https`; default: the CA certificates of Node.js. */
  readonly tls?: ClientTlsOptions | undefined;
  /** Finds one of the URLs that responds, before the first request. */
  readonly findUrl?: (() => Promise<string | undefined>) | undefined;
  /** Called if there is no response, or authentication fails. It throws if it finds a more precise cause. */
  readonly diagnose?: (() => Promise<unknown>) | undefined;
}

/** The path of a schema by its id or GUID. @param subject - a subject or a context, in which an id is looked up */
export function schemaPath(id: number | string, subject?: string): string {
  if (typeof id === 'string') return `/schemas/guids/${id}`;
  return `/schemas/ids/${id}${subject === undefined ? '' : `?subject=${encodeURIComponent(subject)}`}`;
}

/** An error response from a registry. */
export class RefusedRequest extends Error {
  /** The registry's error code, or else the HTTP status. */
  readonly code: number;

  constructor(message: string, code: number) {
    super(message);
    this.code = code;
  }
}

/** A request that got no response. */
class FailedRequest extends Error {
  /** Whether the request may have been carried out nevertheless. */
  readonly wasSent: boolean;

  constructor(message: string, wasSent: boolean, cause: unknown) {
    super(message, { cause });
    this.wasSent = wasSent;
  }
}

/** A client for any registry with the API of Confluent's. */
export class RegistryClient {
  readonly #access: RegistryAccess;
  readonly #urls: string[];
  readonly #agents: { readonly http: Agent; readonly https: TlsAgent };
  #ordered: Promise<void> | undefined;

  constructor(access: RegistryAccess) {
    this.#access = access;
    this.#urls = access.urls.map((url) => url.replace(/\/+$/, ''));
    const options = { keepAlive: true, maxSockets: 16 };
    this.#agents = { http: new Agent(options), https: new TlsAgent(withTrustAnchors({ ...options, ...access.tls })) };
  }

  /** The address that responded last. */
  get url(): string {
    return this.#urls[0] ?? '';
  }

  get hasCredentials(): boolean {
    return this.#access.credentials !== undefined;
  }

  /** @throws RefusedRequest; CliError if the registry cannot be reached */
  async ask<T>(method: string, path: string, body?: object): Promise<T> {
    this.#ordered ??= this.#preferResponding();
    await this.#ordered;
    const { status, text } = await this.#send(method, path, body === undefined ? undefined : JSON.stringify(body));
    if (status === 401) {
      await this.#access.diagnose?.();
      const cause = this.hasCredentials ? 'refused authentication: wrong user, password or token' : 'requires a user';
      throw new RefusedRequest(`Unauthorized: ${this.url} ${cause}`, status);
    }
    const response = parseJson(text);
    if (response === undefined) {
      const message = `${this.url}${path} is not a schema registry: it responded with status ${status} and no JSON`;
      throw new CliError('CLI_FAILED', message);
    }
    if (status < 300) return response as T;
    const { error_code: code = status, message = `status ${status}` } = response as {
      error_code?: number;
      message?: string;
    };
    throw new RefusedRequest(message, code);
  }

  /** Like {@link ask}, but returns undefined if the resource does not exist. */
  async find<T>(path: string): Promise<T | undefined> {
    try {
      return await this.ask<T>('GET', path);
    } catch (thrown) {
      if (thrown instanceof RefusedRequest && String(thrown.code).startsWith('404')) return undefined;
      throw thrown;
    }
  }

  /** Reads a whole list, page by page. @param path - includes a query string */
  async list<Item>(path: string, nameOf: (item: Item) => string | number): Promise<Item[]> {
    const found = new Map<string | number, Item>();
    const limits = ['', '&limit=100', '&limit=10', '&limit=1'];
    for (;;) {
      const { size } = found;
      for (const item of await this.#readPage<Item>(`${path}&offset=${size}`, limits)) found.set(nameOf(item), item);
      // Old registries do not support paging, and return the same list again.
      if (found.size === size) return [...found.values()];
    }
  }

  close(): void {
    this.#agents.http.destroy();
    this.#agents.https.destroy();
  }

  async #preferResponding(): Promise<void> {
    const url = await this.#access.findUrl?.();
    this.#urls.sort((one, other) => Number(other === url) - Number(one === url));
  }

  /** @param limits - the page sizes to try. Those that are too large are removed. */
  async #readPage<Item>(path: string, limits: string[]): Promise<Item[]> {
    for (; ; limits.shift()) {
      try {
        return await this.ask<Item[]>('GET', `${path}${limits[0]}`);
      } catch (thrown) {
        if (!(thrown instanceof RefusedRequest) || thrown.code !== tooLarge || limits.length === 1) throw thrown;
      }
    }
  }

  async #send(method: string, path: string, body: string | undefined): Promise<{ status: number; text: string }> {
    const failures: string[] = [];
    for (const url of [...this.#urls]) {
      try {
        const response = await retry(
          () => this.#sendTo(url, method, path, body),
          (thrown) => retryOfRequest(method, thrown),
        );
        // Later requests try the responding address first.
        this.#urls.sort((one, other) => Number(other === url) - Number(one === url));
        return response;
      } catch (thrown) {
        failures.push(`cannot reach ${url}: ${describeFailure(toError(thrown), url)}`);
        if (!isRepeatable(method, thrown)) break;
      }
    }
    await this.#access.diagnose?.();
    throw new CliError('CLI_FAILED', failures.join('; '));
  }

  #sendTo(
    url: string,
    method: string,
    path: string,
    body: string | undefined,
  ): Promise<{ status: number; text: string }> {
    const { credentials } = this.#access;
    const headers = {
      accept: mediaType,
      ...(body === undefined ? {} : { 'content-type': mediaType, 'content-length': Buffer.byteLength(body) }),
      ...(credentials === undefined ? {} : { authorization: formatCredentials(credentials) }),
    };
    const [start, agent, connected] = url.startsWith('https:')
      ? ([requestHttps, this.#agents.https, 'secureConnect'] as const)
      : ([requestHttp, this.#agents.http, 'connect'] as const);
    return new Promise((resolve, reject) => {
      let wasSent = false;
      const fail = (thrown: unknown): void => reject(new FailedRequest(toError(thrown).message, wasSent, thrown));
      // A URL would resolve the valid subjects `.` and `..`, so that `/config/.` would reach all subjects.
      const target = `${new URL(url).pathname.replace(/\/$/, '')}${path}`;
      const sent: ClientRequest = start(url, { path: target, method, headers, agent, timeout: timeoutMs });
      sent.on('socket', (socket) => {
        wasSent = !socket.connecting;
        if (wasSent) return;
        // A machine that is down does not refuse the connection, so a timeout is needed.
        const late = nodeClock.setTimer(connectTimeoutMs, () =>
          sent.destroy(new Error(`no connection within ${connectTimeoutMs / 1000} s`)),
        );
        socket
          .once('close', () => late.cancel())
          .once('connect', () => late.cancel())
          .once(connected, () => {
            wasSent = true;
          });
      });
      sent.on('response', (response) => readText(response).then(resolve, fail));
      sent.on('timeout', () => sent.destroy(new Error(`no response within ${timeoutMs / 1000} s`)));
      sent.on('error', fail);
      sent.end(body);
    });
  }
}

/** Only a deletion is not idempotent: repeating it changes the response. */
function isRepeatable(method: string, thrown: unknown): boolean {
  return !(method === 'DELETE' && thrown instanceof FailedRequest && thrown.wasSent);
}

function retryOfRequest(method: string, thrown: unknown): Retry {
  if (!isRepeatable(method, thrown)) return 'never';
  const code = codeOf(toError(thrown).cause);
  if (code === 'ECONNREFUSED') return 'at once';
  return code === 'ECONNRESET' || code === 'EPIPE' ? 'after backoff' : 'never';
}

/** A Kafka listener closes the connection if it has no registry, or does not accept the client's certificate. */
function describeFailure({ message, cause }: Error, url: string): string {
  if (codeOf(cause) !== 'ECONNRESET') return message;
  const certificate = url.startsWith('https:') ? 'it may require a client certificate of a CA that it trusts; ' : '';
  return `${message} (${certificate}if this is a broker with schema.registry=false, or Apache Kafka, name a registry's address)`;
}

async function readText(response: IncomingMessage): Promise<{ status: number; text: string }> {
  const pieces: Buffer[] = [];
  for await (const piece of response) pieces.push(piece as Buffer);
  return { status: response.statusCode ?? 0, text: Buffer.concat(pieces).toString() };
}

function formatCredentials(credentials: SaslCredentials): string {
  if ('token' in credentials) return `Bearer ${credentials.token}`;
  return `Basic ${Buffer.from(`${credentials.user}:${credentials.password}`).toString('base64')}`;
}
