import type { Route, RouteTypes } from '@streambus/console';
import type { RunningBroker } from 'streambus';

/** For `vi.waitFor`, whose default of one second is too short on a busy machine. */
export const waiting = { timeout: process.env['TEST_SET'] === 'ordinary' ? 20_000 : 120_000, interval: 20 };

/** An error that the API returned. */
export class ApiFailure extends Error {
  readonly status: number;
  readonly code: string;

  constructor(status: number, code: string, message: string) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/** A request of a route. */
export interface ApiCall<Described extends Route> {
  /** The texts that stand for `:name` in the path. */
  readonly names?: Readonly<Record<string, string>>;
  readonly query?: RouteTypes<Described>['query'];
  readonly body?: RouteTypes<Described>['body'];
  readonly headers?: Readonly<Record<string, string>>;
}

/** Uses the console's API of a broker as a script does, and compares each response with the schema of its route. */
export async function callApi<Described extends Route>(
  { adminAddress }: Pick<RunningBroker, 'adminAddress'>,
  { method, path, result }: Described,
  { names = {}, query, body, headers = {} }: ApiCall<Described> = {},
): Promise<RouteTypes<Described>['result']> {
  const place = path.replace(/:(\w+)/g, (_, name) => encodeURIComponent(names[name] ?? ''));
  const parameters = new URLSearchParams(
    Object.entries((query ?? {}) as object).flatMap(([key, value]) =>
      value === undefined ? [] : [[key, `${value}`] as [string, string]],
    ),
  );
  const url = `http://${adminAddress?.host}:${adminAddress?.port}/api/v1${place}?${parameters}`;
  const response = await fetch(url, {
    method,
    headers: { ...headers, ...(body !== undefined && { 'content-type': 'application/json' }) },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  const text = await response.text();
  if (response.ok) return result.parse(text === '' ? undefined : JSON.parse(text)) as RouteTypes<Described>['result'];
  const { error } = JSON.parse(text);
  throw new ApiFailure(response.status, error.code, error.message);
}
