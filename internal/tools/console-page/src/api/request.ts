import type { Failure } from '@streambus/console/schemas';

/** An error response of the API, or the failure to get any response. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly status: number;
  readonly code: string;

  constructor(status: number, code: string, message: string) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/**
 * A broker waits 10 seconds for another broker, and 30 for changes that all brokers apply. Without a timeout, a hanging
 * broker would leave the page empty.
 */
const readWithinMs = 15_000;
const changeWithinMs = 60_000;

let requireLogin = (): void => {};
let brokerName = 'The broker';

/** Sets the id of the broker that serves the page, for errors. */
export function setBrokerId(id: number): void {
  brokerName = `Broker ${id}`;
}

/** Sets what happens when the broker requires a login, such as after the end of a session. */
export function onLoginRequired(action: () => void): void {
  requireLogin = action;
}

/** Values of query parameters; those that are undefined are left out. */
export type Parameters = Readonly<Record<string, string | number | boolean | undefined>>;

/** Reads from the API. @throws ApiError */
export function get<Result>(path: string, parameters: Parameters = {}, signal?: AbortSignal): Promise<Result> {
  const text = new URLSearchParams(
    Object.entries(parameters).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  ).toString();
  return request<Result>('GET', text === '' ? path : `${path}?${text}`, undefined, readWithinMs, signal);
}

/** Sends a read request whose parameters are in the body. @throws ApiError */
export function query<Result>(path: string, body: object, signal?: AbortSignal): Promise<Result> {
  return request<Result>('POST', path, body, readWithinMs, signal);
}

/** Changes something through the API. @throws ApiError */
export function send<Result = void>(
  method: 'POST' | 'PUT' | 'PATCH' | 'DELETE',
  path: string,
  body?: object,
  onHeaders?: (headers: Headers) => void,
): Promise<Result> {
  return request<Result>(method, path, body, changeWithinMs, undefined, onHeaders);
}

async function request<Result>(
  method: string,
  path: string,
  body: object | undefined,
  withinMs: number,
  signal?: AbortSignal,
  onHeaders?: (headers: Headers) => void,
): Promise<Result> {
  const given = new AbortController();
  const timer = window.setTimeout(() => given.abort(), withinMs);
  signal?.addEventListener('abort', () => given.abort());
  try {
    const response = await fetch(`api/v1${path}`, {
      method,
      ...(body !== undefined && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }),
      signal: given.signal,
    });
    onHeaders?.(response.headers);
    const text = await response.text();
    if (response.ok) return (text === '' ? undefined : JSON.parse(text)) as Result;
    throw errorOf(response.status, text);
  } catch (thrown) {
    if (thrown instanceof ApiError || signal?.aborted === true) throw thrown;
    throw unreachable();
  } finally {
    window.clearTimeout(timer);
  }
}

/** The error for a broker that does not respond. */
export function unreachable(): ApiError {
  return new ApiError(0, 'UNREACHABLE', `${brokerName} at ${window.location.host} does not respond.`);
}

function errorOf(status: number, text: string): ApiError {
  let failure: Partial<Failure> = {};
  try {
    failure = JSON.parse(text);
  } catch {
    // A proxy may respond with its own error page.
  }
  const { code = 'UNKNOWN', message = `The broker responded with status ${status}.` } = failure.error ?? {};
  if (code === 'LOGIN_REQUIRED') requireLogin();
  return new ApiError(status, code, message);
}
