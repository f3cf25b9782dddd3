import { assert, createLimiter, type Random } from '@streambus/runtime';
import { CachedCredentials } from '../credentials/credentials.ts';
import { findCredentials } from '../credentials/find-credentials.ts';
import { createHttpClient, type HttpClient, type HttpResponse, textOf } from '../http/http.ts';
import { elementOf } from '../http/xml.ts';
import { checkKey } from '../store/check-key.ts';
import { checkedStore } from '../store/checked-store.ts';
import { ObjectStoreError, withUnknownOutcome } from '../store/errors.ts';
import {
  type ByteRange,
  type ListedObject,
  type ListOptions,
  type ListPage,
  maxPageSize,
  type ObjectContent,
  type ObjectFacts,
  type ObjectStore,
  type Upload,
  type WriteCondition,
} from '../store/object-store.ts';
import { resolvePorts, type StoreDependencies, type StorePorts } from '../store/ports.ts';
import { conditionFailed } from '../store/writes.ts';
import { bucketUrl, customEndpoint, parseEndpoint } from './endpoint.ts';
import { type Listing, parseListing } from './listing.ts';
import { readS3Options, type S3Options } from './options.ts';
import { S3Client, type S3Response } from './s3-client.ts';

export interface S3Dependencies extends StoreDependencies {}

/** Identifies the write that created an object, so that a writer recognizes its own object after a lost response. */
const writerHeader = 'x-amz-meta-writer';
const removedAtOnce = 16;

/**
 * Opens a bucket of Amazon S3 or a compatible store. Nothing is sent before the first call.
 * @throws ObjectStoreError `STORE_INVALID`
 */
export function openS3Store(options: S3Options, dependencies: S3Dependencies = {}): ObjectStore {
  return checkedStore(new S3Store(options, resolvePorts('openS3Store', dependencies)));
}

class S3Store implements ObjectStore {
  readonly location: string;
  readonly endpoint: string | undefined;
  readonly #prefix: string;
  readonly #http: HttpClient;
  readonly #client: S3Client;
  readonly #random: Random;
  readonly #closing = new AbortController();

  constructor(options: S3Options, { clock, random, disk, environment }: StorePorts) {
    const { bucket, prefix, silenceMs, maxAttempts, maxConnections } = readS3Options(options);
    this.#prefix = prefix === '' ? '' : `${prefix}/`;
    if (prefix !== '') checkKey(prefix);
    this.location = `s3://${bucket}${prefix && `/${prefix}`}`;
    const region = options.region || environment['AWS_REGION'] || environment['AWS_DEFAULT_REGION'] || 'us-east-1';
    const urlIn = (name: string): URL => bucketUrl(options, environment, name);
    // Invalid options are refused now, not at the first request.
    urlIn(region);
    const custom = customEndpoint(options, environment);
    this.endpoint = custom ? parseEndpoint(custom).href.replace(/\/$/, '') : undefined;
    this.#http = createHttpClient({ silenceMs, maxConnections, environment }, clock);
    const { send } = this.#http;
    const instance = options.instanceEndpoint === undefined ? undefined : parseEndpoint(options.instanceEndpoint);
    const { signal } = this.#closing;
    const source = findCredentials({ clock, disk, send, environment, signal }, () => this.#client.region, instance);
    const credentials = new CachedCredentials(source, clock);
    const shared = { send, credentials, clock, random, location: this.location, signal };
    this.#client = new S3Client(region, { ...shared, maxAttempts, bucketUrl: urlIn });
    this.#random = random;
  }

  async get(key: string, range?: ByteRange): Promise<ObjectContent> {
    if (range !== undefined && range.to <= range.from) return this.#emptyRange(key);
    const response = await this.#client.call({
      what: `read ${JSON.stringify(key)}`,
      method: 'GET',
      key: this.#wholeKey(key),
      ...(range && { headers: { range: `bytes=${range.from}-${range.to - 1}` } }),
      expected: [404, 416],
    });
    if (response.status === 404) {
      this.#requireBucket(response);
      throw this.#notFound(key);
    }
    // The range begins after the end. Not every store sends Content-Range with this status.
    if (response.status === 416) return this.#emptyRange(key);
    const total = Number(/\/(\d+)$/.exec(response.headers['content-range'] ?? '')?.[1] ?? response.body.length);
    // A store that ignores ranges sends everything.
    const bytes = response.status === 200 && range ? response.body.subarray(range.from, range.to) : response.body;
    const etag = range === undefined ? response.headers['etag'] : undefined;
    return { bytes, sizeBytes: total, ...(etag !== undefined && { etag }) };
  }

  async stat(key: string): Promise<ObjectFacts | undefined> {
    return (await this.#head(key))?.facts;
  }

  async put(key: string, body: Uint8Array, condition?: WriteCondition): Promise<ObjectFacts> {
    const writer = Buffer.from(this.#random.bytes(12)).toString('hex');
    const response = await this.#client.call({
      what: `write ${JSON.stringify(key)}`,
      method: 'PUT',
      key: this.#wholeKey(key),
      body,
      problemOf: writeProblem,
      headers: { [writerHeader]: writer, ...conditionHeaders(condition) },
      // A missing object fails only `If-Match`. Callers take a failed `ifAbsent` as proof that the object exists.
      expected: condition === undefined ? [] : 'ifAbsent' in condition ? [412] : [404, 412],
    });
    return this.#written(key, body.length, response, writer);
  }

  async *list(options: ListOptions = {}): AsyncGenerator<ListPage, void, void> {
    const { pageSize = maxPageSize } = options;
    const own = (key: string): string => key.slice(this.#prefix.length);
    let token: string | undefined;
    do {
      const objects: ListedObject[] = [];
      const folders: string[] = [];
      // S3 may return fewer keys than it has, even none. Callers that read one page must not mistake that for the end.
      do {
        const listing = await this.#listOnce(options, pageSize - objects.length - folders.length, token);
        objects.push(...listing.objects.map(({ key, sizeBytes }) => ({ key: own(key), sizeBytes })));
        folders.push(...listing.folders.map(own));
        token = listing.nextToken;
      } while (token !== undefined && objects.length + folders.length < pageSize);
      yield { objects, folders };
    } while (token !== undefined);
  }

  async remove(keys: readonly string[]): Promise<void> {
    const limited = createLimiter(removedAtOnce);
    const removeOne = async (key: string): Promise<void> => {
      const what = `remove ${JSON.stringify(key)}`;
      const response = await this.#client.call({ what, method: 'DELETE', key: this.#wholeKey(key), expected: [404] });
      if (response.status === 404) this.#requireBucket(response);
    };
    // Some compatible stores cannot delete several objects in one request, and S3 does not bill DELETE requests.
    await Promise.all(keys.map((key) => limited(() => removeOne(key))));
  }

  async startUpload(key: string): Promise<Upload> {
    const target = { what: `write ${JSON.stringify(key)}`, key: this.#wholeKey(key) };
    const writer = Buffer.from(this.#random.bytes(12)).toString('hex');
    const started = await this.#client.call({
      ...target,
      method: 'POST',
      query: { uploads: '' },
      headers: { [writerHeader]: writer },
      problemOf: (response) => (elementOf(textOf(response), 'UploadId') ? undefined : 'it has no UploadId'),
    });
    const uploadId = elementOf(textOf(started), 'UploadId') ?? '';
    const etags: string[] = [];
    let [partCount, sizeBytes, isOver] = [0, 0, false];
    return {
      addPart: async (body) => {
        const partNumber = ++partCount;
        sizeBytes += body.length;
        const query = { partNumber: String(partNumber), uploadId };
        const { headers } = await this.#client.call({ ...target, method: 'PUT', query, body, problemOf: writeProblem });
        etags[partNumber - 1] = headers['etag'] ?? '';
      },
      complete: async (condition) => {
        const parts = etags.map((etag, at) => `<Part><PartNumber>${at + 1}</PartNumber><ETag>${etag}</ETag></Part>`);
        const response = await this.#client.call({
          ...target,
          method: 'POST',
          query: { uploadId },
          body: new TextEncoder().encode(`<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`),
          headers: { 'content-type': 'application/xml', ...conditionHeaders(condition) },
          expected: [404, 412],
          problemOf: completionProblem,
        });
        const isUploadMissing =
          response.status === 404 && !(codeOf(response) === 'NoSuchKey' && 'ifEtag' in (condition ?? {}));
        const facts = isUploadMissing
          ? await this.#completedEarlier(key, response, writer)
          : await this.#written(key, sizeBytes, response, writer);
        isOver = true;
        return facts;
      },
      abort: async () => {
        if (isOver) return;
        isOver = true;
        const what = `abort the upload of ${JSON.stringify(key)}`;
        await this.#client.call({ ...target, what, method: 'DELETE', query: { uploadId }, expected: [404] });
      },
    };
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.#http.close();
  }

  async #emptyRange(key: string): Promise<ObjectContent> {
    const facts = await this.stat(key);
    if (facts === undefined) throw this.#notFound(key);
    return { bytes: new Uint8Array(0), sizeBytes: facts.sizeBytes };
  }

  async #listOnce(options: ListOptions, maxKeys: number, token: string | undefined): Promise<Listing> {
    const { prefix = '', after, inFolders = false } = options;
    const sent = { prefix: `${this.#prefix}${prefix}`, token };
    let listing: Listing | undefined;
    await this.#client.call({
      what: `list ${prefix === '' ? 'the objects' : JSON.stringify(prefix)}`,
      method: 'GET',
      query: {
        'list-type': '2',
        'encoding-type': 'url',
        prefix: sent.prefix,
        'max-keys': String(maxKeys),
        ...(inFolders && { delimiter: '/' }),
        ...(after && { 'start-after': `${this.#prefix}${after}` }),
        ...(token !== undefined && { 'continuation-token': token }),
      },
      problemOf(response) {
        const parsed = parseListing(textOf(response), sent);
        if (typeof parsed === 'string') return parsed;
        listing = parsed;
        return undefined;
      },
    });
    assert(listing !== undefined, 'a call succeeds only with a listing');
    return listing;
  }

  async #head(key: string): Promise<{ readonly facts: ObjectFacts; readonly writer: string | undefined } | undefined> {
    const what = `read ${JSON.stringify(key)}`;
    const { status, headers } = await this.#client.call({
      what,
      method: 'HEAD',
      key: this.#wholeKey(key),
      expected: [404],
    });
    if (status === 404) return undefined;
    const facts = { sizeBytes: Number(headers['content-length']), etag: headers['etag'] ?? '' };
    return { facts, writer: headers[writerHeader] };
  }

  async #written(key: string, sizeBytes: number, response: S3Response, writer: string): Promise<ObjectFacts> {
    const { status, headers, mayRepeat } = response;
    if (status < 300) return { sizeBytes, etag: headers['etag'] ?? elementOf(textOf(response), 'ETag') ?? '' };
    const refusal = conditionFailed(key, this.location);
    if (mayRepeat) return this.#writtenEarlier(key, response, writer, refusal);
    this.#requireBucket(response);
    throw refusal;
  }

  /** S3 forgets an upload when it is completed, is aborted or expires, so only the object tells which has happened. */
  #completedEarlier(key: string, response: S3Response, writer: string): Promise<ObjectFacts> {
    const reason = `${`404 ${codeOf(response) ?? ''}`.trim()}: the multipart upload does not exist; start it again`;
    const message = `cannot write ${JSON.stringify(key)} in ${this.location}: ${reason}`;
    return this.#writtenEarlier(
      key,
      response,
      writer,
      new ObjectStoreError('STORE_FAILED', message, { outcome: 'rejected' }),
    );
  }

  /** An earlier attempt whose response was lost may be the one that wrote the object. @throws `refusal` otherwise */
  async #writtenEarlier(key: string, response: S3Response, writer: string, refusal: Error): Promise<ObjectFacts> {
    try {
      this.#requireBucket(response);
      const found = await this.#head(key);
      if (found?.writer === writer) return found.facts;
      throw refusal;
    } catch (thrown) {
      // That attempt may have written an object that cannot be read, or was replaced since.
      throw response.mayRepeat ? withUnknownOutcome(thrown) : thrown;
    }
  }

  #requireBucket(response: HttpResponse): void {
    if (codeOf(response) === 'NoSuchBucket')
      throw new ObjectStoreError('STORE_MISSING', `the bucket of ${this.location} does not exist`);
  }

  #notFound(key: string): ObjectStoreError {
    return new ObjectStoreError('STORE_NOT_FOUND', `there is no object ${JSON.stringify(key)} in ${this.location}`);
  }

  #wholeKey(key: string): string {
    return `${this.#prefix}${key}`;
  }
}

function codeOf(response: HttpResponse): string | undefined {
  return elementOf(textOf(response), 'Code');
}

/** S3 may send status 200 before it knows the outcome, and an error in the body. */
function completionProblem(response: HttpResponse): string | undefined {
  const text = textOf(response);
  if (text.includes('<Error>')) return `it has the error ${elementOf(text, 'Code')}`;
  const hasEtag = response.headers['etag'] !== undefined || elementOf(text, 'ETag') !== undefined;
  return hasEtag ? undefined : 'it has no ETag';
}

/** The response to a PUT has no body. */
function writeProblem(response: HttpResponse): string | undefined {
  return response.body.length === 0 ? undefined : completionProblem(response);
}

function conditionHeaders(condition: WriteCondition | undefined): Readonly<Record<string, string>> {
  if (condition === undefined) return {};
  return 'ifAbsent' in condition ? { 'if-none-match': '*' } : { 'if-match': condition.ifEtag };
}
