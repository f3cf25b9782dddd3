import { createHash } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createMemoryStore } from '../memory/memory-store.ts';
import { isStoreError } from '../store/errors.ts';
import type { ObjectStore, WriteCondition } from '../store/object-store.ts';

/** A response to send instead of the normal one. */
export interface FakeS3Response {
  readonly status: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/**
 * A fault is either a replacement response, or one of these:
 *
 * - `away`: the connection is closed without a response.
 * - `cut`: the response is truncated.
 * - `hang`: there is no response.
 * - `lost`: the request takes effect, and its response is lost.
 */
export type FakeS3Fault = FakeS3Response | 'away' | 'cut' | 'hang' | 'lost';

/** A server with one bucket, which is called `bucket`. */
export interface FakeS3 {
  readonly endpoint: string;
  /** All requests so far, the oldest first. */
  readonly requests: IncomingMessage[];
  /** Chooses the fault for each request; undefined for the normal response. */
  fault: (request: IncomingMessage) => FakeS3Fault | undefined;
  /** Ignores write conditions, as some compatible stores do. */
  ignoresConditions: boolean;
  close(): Promise<void>;
}

/** A response with an S3 error code, such as 503 and `SlowDown`. */
export function s3Failure(
  status: number,
  code: string,
  headers: Readonly<Record<string, string>> = {},
): FakeS3Response {
  const body = `<?xml version="1.0"?><Error><Code>${code}</Code><Message>It says &lt;${code}&gt;.</Message></Error>`;
  return { status, body, headers };
}

/** Starts a server with the operations of S3 that this package uses, in memory, at a loopback address. */
export async function startFakeS3(): Promise<FakeS3> {
  const fake = new FakeS3Server();
  await fake.listen();
  return fake;
}

interface Call {
  readonly request: IncomingMessage;
  readonly key: string;
  readonly query: URLSearchParams;
  readonly body: Uint8Array;
  readonly condition: WriteCondition | undefined;
}

type Result = Omit<FakeS3Response, 'body'> & { readonly body?: string | Uint8Array };

class FakeS3Server implements FakeS3 {
  readonly requests: IncomingMessage[] = [];
  fault: FakeS3['fault'] = () => undefined;
  ignoresConditions = false;
  readonly #store: ObjectStore = createMemoryStore();
  readonly #uploads = new Map<string, { readonly parts: Map<number, Uint8Array>; readonly writer: string }>();
  /** The writer id of each object. */
  readonly #writers = new Map<string, string>();
  readonly #server: Server = createServer((request, response) => {
    const chunks: Uint8Array[] = [];
    request.on('data', (chunk: Uint8Array) => chunks.push(chunk));
    request.on('end', () => void this.#handle(request, response, Buffer.concat(chunks)));
  });

  get endpoint(): string {
    const address = this.#server.address();
    return `http://127.0.0.1:${typeof address === 'string' ? '' : address?.port}`;
  }

  async listen(): Promise<void> {
    await new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve));
  }

  async close(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #handle(request: IncomingMessage, response: ServerResponse, body: Uint8Array): Promise<void> {
    this.requests.push(request);
    const fault = this.fault(request);
    if (fault === 'hang') return;
    if (fault === 'cut') {
      response.writeHead(200, { 'content-length': '100' });
      response.write('half', () => response.destroy());
      return;
    }
    const result = typeof fault === 'object' || fault === 'away' ? fault : await this.#respond(request, body);
    if (typeof result === 'string' || fault === 'lost') response.destroy();
    else response.writeHead(result.status, result.headers).end(result.body);
  }

  async #respond(request: IncomingMessage, body: Uint8Array): Promise<Result> {
    const { pathname, searchParams: query } = new URL(request.url ?? '', 'http://s3');
    const [, bucket, key = ''] = /^\/([^/]*)\/?(.*)$/.exec(decodeURIComponent(pathname)) ?? [];
    if (bucket !== 'bucket') return s3Failure(404, 'NoSuchBucket');
    const call = { request, key, query, body, condition: this.#conditionOf(request) };
    try {
      if (request.method === 'PUT') return await this.#put(call);
      if (request.method === 'POST') return await this.#post(call);
      if (request.method === 'DELETE') {
        if (!query.has('uploadId')) await this.#store.remove([key]);
        return { status: 204 };
      }
      return key === '' ? { status: 200, body: await this.#list(query) } : await this.#get(call);
    } catch (thrown) {
      if (!isStoreError(thrown, 'STORE_CONDITION_FAILED')) throw thrown;
      return s3Failure(412, 'PreconditionFailed');
    }
  }

  #conditionOf({ headers }: IncomingMessage): WriteCondition | undefined {
    if (this.ignoresConditions) return undefined;
    if (headers['if-none-match'] === '*') return { ifAbsent: true };
    const etag = headers['if-match'];
    return etag === undefined ? undefined : { ifEtag: etag.replaceAll('"', '') };
  }

  async #put(call: Call): Promise<Result> {
    const md5 = call.request.headers['content-md5'];
    if (md5 !== undefined && md5 !== createHash('md5').update(call.body).digest('base64'))
      return s3Failure(400, 'BadDigest');
    const upload = this.#uploads.get(call.query.get('uploadId') ?? '');
    if (upload === undefined) return this.#write(call, call.body, writerOf(call));
    upload.parts.set(Number(call.query.get('partNumber')), call.body);
    return { status: 200, headers: { etag: '"part"' } };
  }

  async #post(call: Call): Promise<Result> {
    const upload = this.#uploads.get(call.query.get('uploadId') ?? '');
    if (upload === undefined) {
      const id = `u${this.#uploads.size + 1}`;
      this.#uploads.set(id, { parts: new Map(), writer: writerOf(call) });
      return { status: 200, body: `<R><UploadId>${id}</UploadId></R>` };
    }
    const parts = [...upload.parts].sort(([one], [other]) => one - other).map(([, part]) => part);
    return this.#write(call, Buffer.concat(parts), upload.writer);
  }

  async #write({ key, condition }: Call, content: Uint8Array, writer: string): Promise<Result> {
    const { etag } = await this.#store.put(key, content, condition);
    this.#writers.set(key, writer);
    return { status: 200, headers: { etag: `"${etag}"` } };
  }

  async #get({ request, key }: Call): Promise<Result> {
    const facts = await this.#store.stat(key);
    const isHead = request.method === 'HEAD';
    if (facts === undefined) return isHead ? { status: 404 } : s3Failure(404, 'NoSuchKey');
    const { sizeBytes, etag } = facts;
    const headers = { etag: `"${etag}"`, 'x-amz-meta-writer': this.#writers.get(key) ?? '' };
    if (isHead) return { status: 200, headers: { ...headers, 'content-length': String(sizeBytes) } };
    const [, from, to] = /bytes=(\d+)-(\d+)/.exec(request.headers.range ?? '') ?? [];
    if (from === undefined) return { status: 200, headers, body: (await this.#store.get(key)).bytes };
    if (Number(from) >= sizeBytes) return { status: 416, headers: { 'content-range': `bytes */${sizeBytes}` } };
    const { bytes } = await this.#store.get(key, { from: Number(from), to: Number(to) + 1 });
    return { status: 206, headers: { ...headers, 'content-range': `bytes ${from}-${to}/${sizeBytes}` }, body: bytes };
  }

  async #list(query: URLSearchParams): Promise<string> {
    const pages = this.#store.list({
      prefix: query.get('prefix') ?? '',
      after: query.get('continuation-token') ?? query.get('start-after') ?? '',
      inFolders: query.get('delimiter') === '/',
      pageSize: Number(query.get('max-keys')),
    });
    const { objects, folders } = (await pages.next()).value ?? { objects: [], folders: [] };
    const hasMore = (await pages.next()).done !== true;
    const last =
      [...objects.map(({ key }) => key), ...folders.map((directory) => `${directory}\uffff`)].sort().at(-1) ?? '';
    return [
      `<ListBucketResult><EncodingType>url</EncodingType><IsTruncated>${hasMore}</IsTruncated>`,
      ...objects.map(({ key, sizeBytes }) => `<Contents><Key>${encode(key)}</Key><Size>${sizeBytes}</Size></Contents>`),
      ...folders.map((directory) => `<CommonPrefixes><Prefix>${encode(directory)}</Prefix></CommonPrefixes>`),
      hasMore ? `<NextContinuationToken>${last}</NextContinuationToken>` : '',
      '</ListBucketResult>',
    ].join('');
  }
}

const writerOf = ({ request }: Call): string => String(request.headers['x-amz-meta-writer']);

const encode = (key: string): string => encodeURIComponent(key).replaceAll('%20', '+').replaceAll('%2F', '/');
