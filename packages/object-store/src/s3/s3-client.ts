import { createHash, getFips } from 'node:crypto';
import { backoffMs, type Clock, delay, type Random, rethrowProgrammingError, toError } from '@streambus/runtime';
import type { CachedCredentials, Credentials } from '../credentials/credentials.ts';
import { type HttpResponse, type SendRequest, textOf } from '../http/http.ts';
import { elementOf } from '../http/xml.ts';
import { ObjectStoreError, type ObjectStoreErrorCode, withUnknownOutcome } from '../store/errors.ts';
import { hashInTurns } from '../store/hash.ts';
import { conditionalStores } from '../store/require-conditions.ts';
import { isRegion } from './endpoint.ts';
import { encodeStrictly, signRequest } from './signature.ts';

export interface S3Call {
  /** The operation, for error messages, such as `write "a/b"`. */
  readonly what: string;
  readonly method: string;
  /** The whole key. Absent for a request to the bucket itself. */
  readonly key?: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  /** Statuses that the caller handles. */
  readonly expected?: readonly number[];
  /** Returns why a successful response is not valid for this operation. The request is then retried. */
  problemOf?(response: HttpResponse): string | undefined;
}

/** A response, and whether an earlier attempt without a response may have taken effect. */
export interface S3Response extends HttpResponse {
  readonly mayRepeat: boolean;
}

export interface S3ClientDependencies {
  readonly send: SendRequest;
  readonly credentials: CachedCredentials;
  readonly clock: Clock;
  readonly random: Random;
  readonly location: string;
  bucketUrl(region: string): URL;
  readonly maxAttempts: number;
  /** Aborted when the store is closed, which stops all retries. */
  readonly signal: AbortSignal;
}

const retryBounds = { minMs: 200, maxMs: 8_000 };
const noBodyHash = createHash('sha256').digest('hex');

/** A store accepts signatures that are up to 15 minutes old. */
const maxOffsetMs = 10 * 60_000;

const denied = ['AccessDenied', 'InvalidAccessKeyId', 'SignatureDoesNotMatch', 'AccountProblem', 'AllAccessDisabled'];
/** Sent with status 400, although the same request may succeed: the upload stalled, or was corrupted in transit. */
const transient = ['RequestTimeout', 'RequestTimeoutException', 'IncompleteBody', 'BadDigest'];
/** AWS's SDKs retry these whatever the status. KMS, behind an encrypted bucket, sends 400 at its quota. */
const throttled = /Throttl|^SlowDown$|LimitExceeded|^TooManyRequests/;
const expired = ['ExpiredToken', 'ExpiredTokenException', 'TokenRefreshRequired', 'InvalidToken'];

/**
 * Signs requests, and retries transient failures: throttling, lost connections, an expired token, clock skew or a wrong
 * region.
 */
export class S3Client {
  readonly #dependencies: S3ClientDependencies;
  /** How far the clock of the store is ahead. */
  #clockOffsetMs = 0;
  region: string;

  constructor(region: string, dependencies: S3ClientDependencies) {
    this.region = region;
    this.#dependencies = dependencies;
  }

  async call(call: S3Call): Promise<S3Response> {
    const { clock, random, maxAttempts, signal } = this.#dependencies;
    const bodyHash = call.body === undefined ? noBodyHash : await hashInTurns(call.body, clock);
    const sent = { ...call, headers: { ...call.headers, ...(await checksumOf(call, clock)) } };
    let mayRepeat = false;
    let corrections = 0;
    try {
      for (let attempt = 1; ; attempt++) {
        const failure = await this.#attempt(sent, bodyHash);
        if (failure.answer !== undefined) return { ...failure.answer, mayRepeat };
        mayRepeat ||= failure.error.outcome === 'unknown';
        // The clock, the region and the credentials may each need one correction.
        if (failure.isCorrected && ++corrections <= 3) continue;
        if (!failure.error.retriable || attempt >= maxAttempts || signal.aborted) throw failure.error;
        await delay(clock, backoffMs(attempt, retryBounds, random), signal).catch(() => {
          throw failure.error;
        });
      }
    } catch (thrown) {
      throw mayRepeat ? withUnknownOutcome(thrown) : thrown;
    }
  }

  async #attempt(call: S3Call, bodyHash: string): Promise<Attempt> {
    const { credentials, send, clock, bucketUrl } = this.#dependencies;
    const identity = await credentials.get();
    const { method, headers = {}, body } = call;
    const { region } = this;
    const url = urlOf(bucketUrl(region), call);
    const unsigned = { method, url, headers, bodyHash };
    const scope = { region, timeMs: clock.wallTimeMs() + this.#clockOffsetMs };
    const signed = identity === undefined ? headers : signRequest(unsigned, identity, scope);
    let answer: HttpResponse;
    try {
      answer = await send({ method, url, headers: signed, ...(body && { body }) });
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      const error = toError(thrown);
      const reason = `${url.origin} does not respond: ${error.message || ('code' in error ? String(error.code) : error.name)}`;
      return { error: this.#error('STORE_UNREACHABLE', call, reason, true, thrown) };
    }
    if (answer.status >= 300 && !call.expected?.includes(answer.status))
      return this.#failed(call, answer, identity, region);
    const problem = foreignProblem(answer) ?? (answer.status < 300 && call.problemOf?.(answer));
    if (!problem) return { answer };
    const reason = `unexpected response with status ${answer.status} from ${url.origin}: ${problem}`;
    const isInternal = elementOf(textOf(answer), 'Code') !== undefined;
    return { error: this.#error(isInternal ? 'STORE_BUSY' : 'STORE_FAILED', call, reason, true) };
  }

  #failed(call: S3Call, response: HttpResponse, identity: Credentials | undefined, sentRegion: string): Attempt {
    const { status, headers } = response;
    const text = textOf(response);
    const code = elementOf(text, 'Code') ?? '';
    const reason = `${[status, code].join(' ').trim()}${describe(elementOf(text, 'Message'))}`;
    const region = headers['x-amz-bucket-region'] ?? elementOf(text, 'Region');
    const isElsewhere = status === 301 || (region !== sentRegion && [307, 400].includes(status));
    if (region !== undefined && isRegion(region) && isElsewhere) {
      this.region = region;
      const why = `${reason}; the bucket is in the region ${region}: check the options region and endpoint`;
      return { error: this.#error('STORE_FAILED', call, why), isCorrected: region !== sentRegion };
    }
    const offsetMs = Date.parse(headers['date'] ?? '') - this.#dependencies.clock.wallTimeMs();
    // The response to HEAD has no body, and so no error code.
    const isUnexplained = status >= 400 && status <= 403 && code === '';
    if (code === 'RequestTimeTooSkewed' || (isUnexplained && Math.abs(offsetMs - this.#clockOffsetMs) > maxOffsetMs)) {
      const isKnown = Number.isFinite(offsetMs);
      if (isKnown) this.#clockOffsetMs = offsetMs;
      const why = `${reason}; compare the clock of this machine with the store's`;
      return { error: this.#error('STORE_DENIED', call, why), isCorrected: isKnown };
    }
    if (expired.includes(code) || (isUnexplained && identity?.sessionToken !== undefined)) {
      this.#dependencies.credentials.invalidate(identity);
      return { error: this.#error('STORE_DENIED', call, reason), isCorrected: true };
    }
    if (code === 'NoSuchBucket') return { error: this.#error('STORE_MISSING', call, 'the bucket does not exist') };
    if (status === 401 || status === 403 || denied.includes(code)) {
      // An operator may have replaced the credentials.
      this.#dependencies.credentials.scheduleRefresh(identity);
      const why = identity === undefined ? `${reason}; no credentials were found` : reason;
      return { error: this.#error('STORE_DENIED', call, why) };
    }
    if (status === 507 || /Quota|InsufficientStorage|StorageFull/.test(code)) {
      return { error: this.#error('STORE_FULL', call, reason, true) };
    }
    if (status === 501 && isConditional(call)) {
      const why = `${reason}: it has no conditional writes. ${conditionalStores}`;
      return { error: this.#error('STORE_UNCONDITIONAL', call, why) };
    }
    const isBusy =
      [408, 409, 429].includes(status) ||
      transient.includes(code) ||
      throttled.test(code) ||
      (status >= 500 && status !== 501);
    return { error: this.#error(isBusy ? 'STORE_BUSY' : 'STORE_FAILED', call, reason, isBusy) };
  }

  #error(
    code: ObjectStoreErrorCode,
    { what, method }: S3Call,
    reason: string,
    retriable = false,
    cause?: unknown,
  ): ObjectStoreError {
    const outcome = retriable && method !== 'GET' && method !== 'HEAD' ? 'unknown' : 'rejected';
    const message = `cannot ${what} in ${this.#dependencies.location}: ${reason}`;
    return new ObjectStoreError(code, message, { retriable, outcome, cause });
  }
}

type Attempt =
  | { readonly answer: HttpResponse }
  | { readonly answer?: undefined; readonly error: ObjectStoreError; readonly isCorrected?: boolean };

function urlOf(bucket: URL, { key, query = {} }: S3Call): URL {
  const url = new URL(bucket);
  if (key !== undefined)
    url.pathname = `${url.pathname.replace(/\/$/, '')}/${key.split('/').map(encodeStrictly).join('/')}`;
  // Encoded as in the signature, because `URLSearchParams` would write a space as a plus.
  url.search = Object.entries(query)
    .map(([name, value]) => `${encodeStrictly(name)}=${encodeStrictly(value)}`)
    .join('&');
  return url;
}

/** Buckets with Object Lock refuse uploads without a checksum. OpenSSL has no MD5 in FIPS mode. */
async function checksumOf({ method, body }: S3Call, clock: Clock): Promise<Readonly<Record<string, string>>> {
  if (method !== 'PUT' || body === undefined || getFips() === 1) return {};
  return { 'content-md5': Buffer.from(await hashInTurns(body, clock, 'md5'), 'hex').toString('base64') };
}

/**
 * Why a response is not the store's, and so says nothing about an object. Proxies and captive portals return HTML pages
 * with any status, but a stored page has an ETag. Some reverse proxies return a plain-text 404 while the store is down.
 */
function foreignProblem(response: HttpResponse): string | undefined {
  const { status, headers, body } = response;
  if (headers['etag'] === undefined && /^text\/html\b/i.test(headers['content-type'] ?? '')) return 'it is a web page';
  const lacksCode = status === 404 && body.length > 0 && elementOf(textOf(response), 'Code') === undefined;
  return lacksCode ? 'it has no S3 error code' : undefined;
}

function isConditional({ headers = {} }: S3Call): boolean {
  return 'if-none-match' in headers || 'if-match' in headers;
}

function describe(message: string | undefined): string {
  return message === undefined || message === '' ? '' : `: ${message.replace(/\.$/, '')}`;
}
