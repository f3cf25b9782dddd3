import {
  type ClientRequest,
  type IncomingMessage,
  Agent as PlainAgent,
  type RequestOptions,
  request as requestPlain,
} from 'node:http';
import { request as requestSecure, Agent as SecureAgent } from 'node:https';
import type { Clock, Timer } from '@streambus/runtime';
import { withTrustAnchors } from '@streambus/runtime/node';

export interface HttpRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | undefined>>;
  readonly body: Uint8Array;
}

/** Sends a request; rejects if there is no complete response. Redirects are not followed. */
export type SendRequest = (request: HttpRequest) => Promise<HttpResponse>;

/** A pool of keep-alive connections. */
export interface HttpClient {
  readonly send: SendRequest;
  /** Ends all requests. */
  close(): void;
}

export interface HttpClientOptions {
  /** A request fails when nothing is sent or received for this long, also within a body. */
  readonly silenceMs: number;
  readonly maxConnections: number;
  /** Supplies the proxy settings `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`. */
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** A body is written in chunks, so that progress resets the idle timeout. */
const pieceBytes = 256 * 1024;

/** Applies the anchors to each new connection, because a CA may expire while the store is open. */
class AnchoredAgent extends SecureAgent {
  override createConnection(
    ...[options, ...others]: Parameters<SecureAgent['createConnection']>
  ): ReturnType<SecureAgent['createConnection']> {
    return super.createConnection(withTrustAnchors(options), ...others);
  }
}

/** Creates a client with connections of its own. */
export function createHttpClient(options: HttpClientOptions, clock: Clock): HttpClient {
  const { maxConnections: maxSockets, environment } = options;
  // The type definitions do not have `proxyEnv` yet.
  const agentOptions: object = { keepAlive: true, maxSockets, proxyEnv: { ...environment } };
  const [plain, secure] = [new PlainAgent(agentOptions), new AnchoredAgent(agentOptions)];
  const open = new Set<ClientRequest>();
  return {
    send: (request) => send(request, { plain, secure, open }, options.silenceMs, clock),
    close() {
      for (const request of open) request.destroy(new Error('the store was closed'));
      plain.destroy();
      secure.destroy();
    },
  };
}

export function textOf({ body }: HttpResponse): string {
  return new TextDecoder().decode(body);
}

interface Connections {
  readonly plain: PlainAgent;
  readonly secure: SecureAgent;
  readonly open: Set<ClientRequest>;
}

function send(
  { method, url, headers, body }: HttpRequest,
  { plain, secure, open }: Connections,
  silenceMs: number,
  clock: Clock,
): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const isSecure = url.protocol === 'https:';
    const length = body === undefined && method === 'GET' ? {} : { 'content-length': String(body?.length ?? 0) };
    const options: RequestOptions = {
      method,
      headers: { ...headers, ...length },
      agent: isSecure ? secure : plain,
    };
    const request = (isSecure ? requestSecure : requestPlain)(url, options);
    open.add(request);
    request.on('close', () => open.delete(request));
    let timer: Timer | undefined;
    const progress = (): void => {
      timer?.cancel();
      timer = clock.setTimer(silenceMs, () =>
        request.destroy(new Error(`the connection was idle for ${silenceMs / 1000} s`)),
      );
    };
    const end = (settle: () => void): void => {
      timer?.cancel();
      timer = undefined;
      settle();
    };
    progress();
    request.on('error', (error) => end(() => reject(error)));
    request.on('response', (response: IncomingMessage) => {
      const chunks: Uint8Array[] = [];
      response.on('data', (chunk: Uint8Array) => {
        progress();
        chunks.push(chunk);
      });
      response.on('error', (error) => end(() => reject(error)));
      response.on('end', () => {
        const result = { status: response.statusCode ?? 0, headers: flat(response), body: Buffer.concat(chunks) };
        end(() => resolve(result));
      });
    });
    void write(request, body, progress);
  });
}

async function write(
  request: ReturnType<typeof requestPlain>,
  body: Uint8Array | undefined,
  progress: () => void,
): Promise<void> {
  let wake = (): void => {};
  request.on('drain', () => wake());
  request.on('close', () => wake());
  for (let at = 0; body !== undefined && at < body.length && !request.destroyed; at += pieceBytes) {
    const drained = new Promise<void>((resolve) => {
      wake = resolve;
    });
    if (!request.write(body.subarray(at, at + pieceBytes))) await drained;
    progress();
  }
  if (!request.destroyed) request.end();
}

function flat({ headers }: IncomingMessage): Readonly<Record<string, string | undefined>> {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, [value].flat().join(', ')]));
}
