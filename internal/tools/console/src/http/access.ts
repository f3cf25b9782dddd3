import { getConnInfo } from '@hono/node-server/conninfo';
import { type Clock, fallbackTo, type Random, type SocketAddress } from '@streambus/runtime';
import { type AccessClient, anonymous, formatPrincipal, type Principal } from '@streambus/security';
import type { MiddlewareHandler } from 'hono';
import { deleteCookie, getCookie, setCookie } from 'hono/cookie';
import type { ConnectCluster } from '../cluster/cluster-client.ts';
import { login, type Session } from '../schemas/common.ts';
import { ConsoleError } from './console-error.ts';
import type { ConsoleApp, ConsoleContext, ConsoleEnvironment } from './environment.ts';
import { type RequiredLogin, refuseOtherPages, whyLoginIsRequired } from './origin.ts';
import { readBody } from './respond.ts';
import { Sessions } from './sessions.ts';

/** Enough for a name and a password. The limit is small because unauthenticated clients can send this request. */
const maxLoginBytes: number = 64 * 1024;
/** The body limit for users. The largest requests are those that produce records. */
const maxBodyBytes: number = 16 * 1024 * 1024;

/** A name and a password, and where they come from. */
export interface ConsoleLogin {
  readonly user: string;
  readonly password: string;
  readonly address: SocketAddress;
  /** Aborted when the client gives up. */
  readonly signal: AbortSignal;
}

/** Authenticates a user. It delays and logs failures. `unavailable`: the broker is starting. */
export type CheckConsoleLogin = (login: ConsoleLogin) => Promise<Principal | 'refused' | 'unavailable'>;

/** Details that a proxy adds to a request that it forwards. */
export interface ForwardedRequest {
  /** The address of the client. */
  readonly client: string;
  /** Whether the client reaches the proxy over TLS. */
  readonly isSecure: boolean;
}

/** How the console authenticates its users. */
export interface ConsoleAccess {
  readonly checkLogin: CheckConsoleLogin;
  /** Which requests need a login. All other requests run as `User:ANONYMOUS`. */
  readonly login: RequiredLogin;
  /** Whether requests are authorized, so that users can have different permissions. */
  readonly checksPermissions: boolean;
  /** Returns another value when the password of a user has changed, and undefined when the user was removed. Sessions end then. */
  versionOf(principal: Principal): unknown;
  /** Calls the listener when a principal from {@link checkLogin} is revoked. Returns a function that removes it. */
  onRevoked(principal: Principal, listener: () => void): () => void;
  /** Returns what a local proxy reports about a request; undefined if the client connected directly. */
  forwarded(header: (name: string) => string | undefined): ForwardedRequest | undefined;
  /** Whether the browser reaches the console over TLS. */
  readonly isSecure: boolean;
}

/** The part of a {@link Session} that is the same for all users. */
export type ConsoleIdentity = NonNullable<Session['broker']>;

/** Adds the routes that identify the user, and requires a login for all routes that are added later. */
export function addAccess(
  app: ConsoleApp,
  access: ConsoleAccess,
  known: () => ConsoleIdentity | undefined,
  connect: ConnectCluster,
  ports: { readonly clock: Clock; readonly random: Random },
): void {
  const sessions = new Sessions(access.versionOf, ports);
  const identity = (): ConsoleIdentity => {
    const present = known();
    if (present === undefined) throw new ConsoleError(503, 'STARTING', 'the broker is starting');
    return present;
  };
  const describe = (principal: Principal | undefined): Session => describeSession(identity(), access, principal);
  app.use(async (context, next) => {
    refuseOtherPages(context);
    return next();
  });
  app.get('/session', async (context) => {
    const principal = await identify(context, access, sessions).catch(fallbackTo(undefined));
    return context.json(describe(principal));
  });
  app.post('/session', limitBody(maxLoginBytes), async (context) => {
    const principal = await requirePassword(context, access, await readBody(context, login));
    const secure = access.isSecure || forwardedOf(context, access)?.isSecure === true;
    const id = sessions.begin(principal);
    setCookie(context, sessionCookieOf(context), id, { httpOnly: true, sameSite: 'Strict', secure, path: '/' });
    return context.json(describe(principal));
  });
  app.delete('/session', (context) => {
    sessions.end(getCookie(context, sessionCookieOf(context)) ?? '');
    deleteCookie(context, sessionCookieOf(context), { path: '/' });
    return context.body(null, 204);
  });
  app.use(async (context, next) => {
    const { outgoing } = context.env;
    // A pipelined response does not report that its connection has closed, until it is the next one.
    if (outgoing.socket === null) await new Promise((resolve) => outgoing.once('socket', resolve));
    const principal = await identify(context, access, sessions);
    abortWhenRevoked(context, access, principal);
    const client: AccessClient = { principal, remoteAddress: addressOf(context, access) };
    context.set('client', client);
    context.set('cluster', connect(client, context.req.raw.signal));
    return next();
  });
  app.use(limitBody(maxBodyBytes));
}

/** A download, a search or a slow upload must not outlast its user. */
function abortWhenRevoked({ env }: ConsoleContext, access: ConsoleAccess, principal: Principal): void {
  const { incoming, outgoing } = env;
  if (outgoing.closed) return;
  const stop = access.onRevoked(principal, () => {
    // A user that removes itself gets the response.
    if (incoming.method !== 'DELETE' || !incoming.complete) outgoing.destroy();
  });
  outgoing.once('close', stop);
}

/** Returns the user of a request: by its session, by a name and password, or `anonymous`. @throws ConsoleError */
async function identify(context: ConsoleContext, access: ConsoleAccess, sessions: Sessions): Promise<Principal> {
  const header = context.req.header('authorization');
  if (header !== undefined) {
    const [, encoded = ''] = /^basic +([A-Za-z0-9+/=]+) *$/i.exec(header) ?? [];
    const [, user = '', password = ''] = /^([^:]+):([\s\S]+)$/.exec(Buffer.from(encoded, 'base64').toString()) ?? [];
    return requirePassword(context, access, { user, password });
  }
  const principal = sessions.find(getCookie(context, sessionCookieOf(context)) ?? '');
  if (principal !== undefined) return principal;
  const reason = whyLoginIsRequired(context, access.login, addressOf(context, access).host);
  if (reason === undefined) return anonymous;
  throw new ConsoleError(401, 'LOGIN_REQUIRED', `authentication is required${reason}`);
}

function describeSession(
  identity: ConsoleIdentity,
  { login: required, checksPermissions }: ConsoleAccess,
  principal: Principal | undefined,
): Session {
  const isAnonymous = principal !== undefined && formatPrincipal(principal) === formatPrincipal(anonymous);
  const shown = { hasLogin: checksPermissions || !isAnonymous, isOpenAtLocalhost: required !== 'required' };
  if (principal === undefined) return { ...shown, broker: null, user: null };
  return { ...shown, broker: identity, user: formatPrincipal(principal) };
}

async function requirePassword(
  context: ConsoleContext,
  access: ConsoleAccess,
  { user, password }: Pick<ConsoleLogin, 'user' | 'password'>,
): Promise<Principal> {
  const result = await access.checkLogin({
    user,
    password,
    address: addressOf(context, access),
    signal: context.req.raw.signal,
  });
  if (result === 'refused') throw new ConsoleError(401, 'LOGIN_REFUSED', 'wrong user or password');
  if (result === 'unavailable') throw new ConsoleError(503, 'STARTING', 'the broker is starting');
  return result;
}

function forwardedOf(context: ConsoleContext, { forwarded }: ConsoleAccess): ForwardedRequest | undefined {
  return forwarded((name) => context.req.header(name));
}

function addressOf(context: ConsoleContext, access: ConsoleAccess): SocketAddress {
  const { address: host = '', port = 0 } = getConnInfo(context).remote;
  return { host: forwardedOf(context, access)?.client ?? host, port };
}

/** Refuses larger bodies before they are read. */
function limitBody(maxBytes: number): MiddlewareHandler<ConsoleEnvironment> {
  return async (context, next) => {
    if (context.req.header('transfer-encoding') !== undefined) {
      throw new ConsoleError(400, 'INVALID_REQUEST', 'the body has no length; send it with the header Content-Length');
    }
    const length = Number(context.req.header('content-length') ?? 0);
    if (length <= maxBytes) return next();
    throw new ConsoleError(400, 'REQUEST_TOO_LARGE', `the body has ${length} bytes; allowed: ${maxBytes}`);
  };
}

/**
 * Returns the name of the cookie with the session. Browsers send the cookies of a host to all of its ports, and each console knows its own sessions only, so
 * the name has the port that the browser uses.
 */
function sessionCookieOf(context: ConsoleContext): string {
  const port = URL.parse(`http://${context.req.header('host') ?? ''}`)?.port ?? '';
  return port === '' ? 'streambus-session' : `streambus-session-${port}`;
}
