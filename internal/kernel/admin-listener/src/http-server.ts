import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { getRequestListener, type HttpBindings } from '@hono/node-server';
import type { Hono } from 'hono';

/** The context that routes get with each request. */
export interface AdminEnvironment {
  /** Node's request and response. */
  readonly Bindings: HttpBindings;
  readonly Variables: {
    /** Whether the client has not authenticated, and gets no details. */
    readonly isBrief?: boolean;
  };
}

/** The routes of an admin listener. */
export type AdminApp = Hono<AdminEnvironment>;

/** An HTTP server that does not listen itself and is handed its connections. */
export interface HttpServer {
  /** Serves the requests of one connection. */
  serve(stream: Duplex): void;
  /** Resolves when every request has its response. */
  idle(): Promise<void>;
}

export interface HttpServerOptions {
  /** A client that is silent for so long during a request is disconnected. Default 10,000. */
  readonly idleMs?: number;
  /** The idle timeout between requests. Default: Node's. */
  readonly keepAliveMs?: number;
  /** Called with each request before the routes, which see its changes. */
  onRequest?(request: IncomingMessage): void;
}

/** Makes an HTTP server that does not listen. */
export function createHttpServer(
  app: AdminApp,
  { idleMs = 10_000, keepAliveMs, onRequest }: HttpServerOptions = {},
): HttpServer {
  const server = createServer();
  server.setTimeout(idleMs);
  server.keepAliveTimeout = keepAliveMs ?? server.keepAliveTimeout;
  const listener = getRequestListener((request, env) => app.fetch(request, env), {
    hostname: 'localhost',
    // The broker may be embedded in an application, whose globals must not change.
    overrideGlobalObjects: false,
    errorHandler: () => Response.json({ error: 'bad request target' }, { status: 400 }),
  });
  const inFlight = new Set<Promise<void>>();
  server.on('request', (request, response) => {
    const responded = new Promise<void>((resolve) => {
      response.once('close', resolve);
    });
    inFlight.add(responded);
    void responded.then(() => inFlight.delete(responded));
    allowSlowResponse(request, response);
    useOriginForm(request);
    dropUnusableHost(request);
    onRequest?.(request);
    void listener(request, response);
  });
  return {
    serve: (stream) => void server.emit('connection', stream),
    idle: async () => void (await Promise.all(inFlight)),
  };
}

/** The adapter responds with 400 if Host is not a valid URL host. Health probes may send any Host, or none. */
function dropUnusableHost({ headers }: IncomingMessage): void {
  const { host = '' } = headers;
  if (URL.parse(`http://${host}`)?.hostname !== host.replace(/:\d+$/, '').toLowerCase()) delete headers.host;
}

/**
 * Keeps a connection open while its request is handled, which may take longer than the idle timeout. Without this, the
 * server would close it without a response.
 */
function allowSlowResponse(request: IncomingMessage, response: ServerResponse): void {
  response.on('timeout', () => {
    const isWorking = request.complete && !response.headersSent;
    if (!isWorking) request.socket.destroy();
  });
}

/** Rewrites a request target in absolute form to its path. Its authority replaces the Host header (RFC 9112, section 3.2.2). */
function useOriginForm(request: IncomingMessage): void {
  // Avoid `URL`, which would resolve dot segments: `..` is a valid subject name.
  const [, authority, rest = ''] = /^https?:\/\/([^/?#@]+)([/?].*)?$/i.exec(request.url ?? '') ?? [];
  if (authority === undefined) return;
  request.headers.host = authority;
  // Hono reads the raw headers.
  const { rawHeaders } = request;
  for (let at = 0; at < rawHeaders.length; at += 2)
    if (rawHeaders[at]?.toLowerCase() === 'host') rawHeaders[at + 1] = authority;
  request.url = rest.startsWith('/') ? rest : `/${rest}`;
}
