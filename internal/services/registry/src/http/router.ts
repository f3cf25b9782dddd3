import { refuse } from '../base/registry-error.ts';
import type { RegistryCaller, RegistryOperation, RegistryRequest } from '../ports/request.ts';
import { Body } from './body.ts';
import type { Query } from './query.ts';

/** A parsed request. */
export interface RouteRequest {
  /** The path parameters. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly query: Query;
  readonly body: Body;
  readonly caller: RegistryCaller;
  /** The context that the path begins with, or the default one. */
  readonly context: string;
  readonly operation: RegistryOperation | undefined;
}

/** `text` is sent as it is, and `json` is serialized. */
export type RouteAnswer = { readonly text: string } | { readonly json: unknown };

export interface Route {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** `{name}` matches any path segment, and `{id:int}` a positive integer. */
  readonly path: string;
  /** Whether only the leader of the log can handle the route. */
  readonly isWrite?: boolean;
  /**
   * Whether a successful response never goes stale, so that the leader is consulted only when this broker lacks the
   * data.
   */
  readonly isLasting?: boolean;
  /** The permission that the client needs on the subject in the path, or else on the registry. */
  readonly operation?: RegistryOperation;
  run(request: RouteRequest): Promise<RouteAnswer> | RouteAnswer;
}

export interface Match {
  readonly route: Route;
  readonly parameters: Readonly<Record<string, string>>;
  readonly context: string | undefined;
}

/** Finds the route of a request. @throws RegistryError NOT_FOUND, METHOD_NOT_ALLOWED */
export class Router {
  private readonly routes: readonly { readonly parts: readonly string[]; readonly route: Route }[];

  constructor(routes: readonly Route[]) {
    this.routes = routes.map((route) => ({ route, parts: splitPath(route.path) }));
  }

  /** HEAD finds the route of GET; the server leaves out the body. */
  find(method: string, path: string): Match {
    const found = this.matchesOf(path);
    const fitting = found.find(({ route }) => route.method === (method === 'HEAD' ? 'GET' : method));
    if (fitting !== undefined) return fitting;
    if (found.length === 0) refuse('NOT_FOUND', `there is no ${path}`);
    return refuse('METHOD_NOT_ALLOWED', `${path} does not allow ${method}, only ${this.methodsOf(path).join(', ')}`);
  }

  /** The methods that a path allows. */
  methodsOf(path: string): readonly string[] {
    const methods = this.matchesOf(path).flatMap(({ route: { method } }) =>
      method === 'GET' ? ['GET', 'HEAD'] : [method],
    );
    return [...new Set(methods)];
  }

  private matchesOf(path: string): readonly Match[] {
    const all = splitPath(path).map(decodePart);
    const hasContext = all[0] === 'contexts' && all.length > 2;
    const context = hasContext ? (all[1] as string) : undefined;
    const parts = hasContext ? all.slice(2) : all;
    return this.routes.flatMap(({ route, parts: wanted }) => {
      const parameters = match(wanted, parts);
      return parameters === undefined ? [] : [{ route, parameters, context }];
    });
  }
}

function splitPath(path: string): readonly string[] {
  return path.replace(/^\/+|\/$/g, '').split('/');
}

function decodePart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return refuse('BAD_REQUEST', `the part "${part}" of the path is encoded wrongly`);
  }
}

function match(wanted: readonly string[], parts: readonly string[]): Readonly<Record<string, string>> | undefined {
  if (wanted.length !== parts.length) return undefined;
  const parameters: Record<string, string> = {};
  for (const [index, want] of wanted.entries()) {
    const part = parts[index] as string;
    const [, name, type] = /^\{(\w+)(?::(\w+))?\}$/.exec(want) ?? [];
    if (name === undefined) {
      if (want !== part) return undefined;
      continue;
    }
    if (type === 'int' && !(/^\d+$/.test(part) && Number(part) <= 0x7fffffff)) return undefined;
    parameters[name] = part;
  }
  return parameters;
}

const noBody = new Body({});

/** Reads the body of a request that has one. @throws RegistryError */
export function readBody({ method, headers, body }: RegistryRequest): Body {
  if (method === 'GET' || method === 'HEAD' || method === 'DELETE') return noBody;
  const type = (headers['content-type'] ?? 'application/json').split(';')[0]?.trim().toLowerCase() ?? '';
  if (!requestTypes.includes(type))
    refuse('UNSUPPORTED_MEDIA_TYPE', `the content type "${type}" is not supported; use ${requestTypes[0]}`);
  return Body.parse(body);
}

const requestTypes: readonly string[] = [
  'application/vnd.schemaregistry.v1+json',
  'application/vnd.schemaregistry+json',
  'application/json',
  'application/octet-stream',
];
