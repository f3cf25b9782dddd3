import type { IncomingMessage } from 'node:http';
import { ConnectionStream, parseBasicAuth } from '@streambus/admin-listener';
import { type AdminEnvironment, createHttpServer, type HttpServer } from '@streambus/admin-listener/http-server';
import { formatClient } from '@streambus/cluster';
import { assert, type Clock, delay, formatAddress, type Logger, reportIfProgrammingError } from '@streambus/runtime';
import type { Principal, SaslExchange } from '@streambus/security';
import type { HttpClient, LoginClient, LoginService } from '@streambus/server';
import { type Context, Hono } from 'hono';
import { encodeInTurns, yieldIfLong } from '../base/long-text.ts';
import type { RegistryResponse } from '../ports/request.ts';
import { maxRegistryRequestBytes } from '../ports/schema-log.ts';
import { isKnownHost } from './known-host.ts';
import type { RunningRegistry } from './running-registry.ts';
import type { RegistryContext } from './schema-topic.ts';

/** Limit on the total size of all request bodies that are being received. */
const maxAllBodiesBytes = 64 * 1024 * 1024;
const idleMs = 60_000;
const mediaType = 'application/vnd.schemaregistry.v1+json';

/** A connection with its requests in progress. */
interface Session {
  readonly client: HttpClient;
  readonly isEncrypted: boolean;
  open: number;
  isFinishing: boolean;
}

/** Passes HTTP requests of Kafka listeners to the schema registry. */
export class RegistryHttp {
  readonly #context: RegistryContext;
  readonly #registry: Pick<RunningRegistry, 'respond'>;
  readonly #server: HttpServer;
  readonly #sessions = new WeakMap<object, Session>();
  /** The target of each request as it was sent. */
  readonly #targets = new WeakMap<IncomingMessage, string>();
  #bodyBytes = 0;

  constructor(context: RegistryContext, registry: Pick<RunningRegistry, 'respond'>) {
    this.#context = context;
    this.#registry = registry;
    const app = new Hono<AdminEnvironment>()
      .all('*', (http) => this.#handle(http))
      .onError((error, { env: { incoming, outgoing } }) => {
        reportIfProgrammingError(error);
        if (!outgoing.destroyed && !incoming.errored)
          context.logger.error(
            { err: error, path: this.#targets.get(incoming) },
            'cannot handle a request to the schema registry',
          );
        outgoing.destroy();
        return new Response(null, { status: 500 });
      });
    // Hono's adapter refuses backslashes and encoded dot segments, and resolves `..`. All are valid in subjects.
    const onRequest = (request: IncomingMessage): void => {
      this.#targets.set(request, request.url ?? '/');
      request.url = '/';
    };
    this.#server = createHttpServer(app, { idleMs, keepAliveMs: idleMs, onRequest });
  }

  /** Serves the requests of a connection. @returns ends it after the requests in progress */
  serve(client: HttpClient, isEncrypted: boolean): () => void {
    const stream = new ConnectionStream(client.connection, this.#context.clock);
    const session = { client, isEncrypted, open: 0, isFinishing: false };
    this.#sessions.set(stream, session);
    this.#server.serve(stream);
    return () => {
      session.isFinishing = true;
      if (session.open === 0) client.connection.end();
    };
  }

  async #handle(http: Context<AdminEnvironment>): Promise<Response> {
    const { incoming, outgoing } = http.env;
    const session = this.#sessions.get(incoming.socket);
    assert(session !== undefined, 'connections come from serve()');
    session.open += 1;
    const closed = new AbortController();
    const ended = Promise.withResolvers<void>();
    outgoing.once('close', () => {
      closed.abort(new Error('the client has closed its connection'));
      ended.resolve();
      session.open -= 1;
      if (session.isFinishing && session.open === 0) session.client.connection.end();
    });
    // A pipelined request waits for the earlier responses, so that a connection holds only one in memory.
    if (outgoing.socket === null) await new Promise((resolve) => outgoing.once('socket', resolve));
    const { status, headers, body } = await this.#respond(session, http, closed.signal, ended.promise);
    const bytes = await encodeInTurns(this.#context.clock, body);
    // The rest of a body that was refused is not read.
    const closing = (session.isFinishing || !incoming.complete) && { connection: 'close' };
    return new Response(bytes, {
      status,
      headers: { ...headers, 'content-length': String(bytes.length), ...closing },
    });
  }

  async #respond(
    { client, isEncrypted }: Session,
    { req, env }: Context<AdminEnvironment>,
    signal: AbortSignal,
    ended: Promise<void>,
  ): Promise<RegistryResponse> {
    const { authorization, cookie: _, ...headers } = req.header();
    const { host = '', origin, 'sec-fetch-site': site = 'none' } = headers;
    // Otherwise any web page could change the schemas of a broker without authentication, such as a development broker.
    if (origin !== undefined || site !== 'none')
      return refuse(403, 'pages in a browser may not use the schema registry');
    // DNS rebinding cannot work with authentication or TLS: the page has no password or matching certificate.
    if (client.login === undefined && !isEncrypted && !isKnownHost(this.#context, host))
      return refuse(
        403,
        `the host ${host} is not an advertised name of a broker; add it to schema.registry.allowed.hosts`,
      );
    if (this.#context.isolation?.isBehind)
      return refuse(503, 'this broker cannot store metadata; use another broker', 50003);
    const principal = await authenticate(this.#context, client, authorization, signal);
    if (principal === undefined) {
      const refusal = refuse(401, 'Unauthorized');
      const challenge = { 'www-authenticate': 'Basic realm="StreamBus", charset="UTF-8"' };
      return { ...refusal, headers: { ...refusal.headers, ...challenge } };
    }
    const abort = (): void => void env.outgoing.destroy();
    // A slow upload or download must not outlast its user.
    const stopWatching = client.login?.onRevoked?.(principal, abort);
    void ended.then(stopWatching);
    const body = await this.#read(env.incoming);
    if (typeof body !== 'string') return body;
    const { method = 'GET' } = env.incoming;
    const [path = '', query = ''] = (this.#targets.get(env.incoming) ?? '/').split(/\?(.*)/s);
    const caller = { principal, remoteAddress: client.connection.remoteAddress };
    const delivery = { client: formatClient(caller), ended, abort };
    return this.#registry.respond({ method, path, query, headers, body }, caller, delivery);
  }

  /** Hono's `bodyLimit` bounds only one request, and a Kafka listener has thousands of connections. */
  async #read(request: IncomingMessage): Promise<string | RegistryResponse> {
    const pieces: Buffer[] = [];
    let length = 0;
    try {
      for await (const piece of request.iterator({ destroyOnReturn: false })) {
        pieces.push(piece as Buffer);
        length += (piece as Buffer).length;
        this.#bodyBytes += (piece as Buffer).length;
        if (length > maxRegistryRequestBytes) {
          return refuse(413, `the body is longer than ${maxRegistryRequestBytes} bytes`, 42209);
        }
        if (this.#bodyBytes > maxAllBodiesBytes) return refuse(503, 'too many requests at a time', 50003);
      }
    } finally {
      this.#bodyBytes -= length;
    }
    await yieldIfLong(this.#context.clock, { length });
    return Buffer.concat(pieces).toString();
  }
}

function refuse(status: number, message: string, code = status): RegistryResponse {
  return { status, headers: { 'content-type': mediaType }, body: JSON.stringify({ error_code: code, message }) };
}

/**
 * Authenticates a request like a Kafka client: names and passwords as with PLAIN, tokens as with OAUTHBEARER.
 *
 * @returns undefined if the request has no credentials, or wrong ones
 */
async function authenticate(
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
  { connection, principal, login, onLogin }: HttpClient,
  authorization: string | undefined,
  signal: AbortSignal,
): Promise<Principal | undefined> {
  if (login === undefined) return principal;
  const { remoteAddress } = connection;
  const exchange = startExchange(login, { remoteAddress, signal }, authorization);
  if (exchange === undefined) return undefined;
  const result = await exchange;
  if (result.outcome === 'accepted') {
    onLogin();
    return result.principal;
  }
  const user = result.outcome === 'refused' ? result.user : undefined;
  const reason = result.outcome === 'refused' ? result.reason : 'its mechanism needs several messages';
  logger.warn({ user, client: formatAddress(remoteAddress) }, `authentication failed: ${reason}`);
  await delay(clock, login.failureDelayMs, signal);
  return undefined;
}

function startExchange(
  login: LoginService,
  client: LoginClient,
  authorization: string | undefined,
): ReturnType<SaslExchange['step']> | undefined {
  const basic = parseBasicAuth(authorization);
  if (basic !== undefined) return login.start('PLAIN', client).step(Buffer.from(`\0${basic.user}\0${basic.password}`));
  const [, token] = /^bearer +([\w.~+/=-]+) *$/i.exec(authorization ?? '') ?? [];
  if (token === undefined || !login.mechanisms.includes('OAUTHBEARER')) return undefined;
  return login.start('OAUTHBEARER', client).step(Buffer.from(`n,,\x01auth=Bearer ${token}\x01\x01`));
}
