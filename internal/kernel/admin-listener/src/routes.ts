import { pipeline } from 'node:stream/promises';
import { RESPONSE_ALREADY_SENT } from '@hono/node-server/utils/response';
import { type Clock, type Logger, type MetricFamily, reportIfProgrammingError } from '@streambus/runtime';
import { Hono } from 'hono';
import { addAuthenticationRoute } from './authentication-route.ts';
import { type AdminAuthenticator, requireAuthentication } from './basic-auth.ts';
import type { Exposition } from './exposition.ts';
import type { AdminApp } from './http-server.ts';
import { type AdminContext, respondWithJson } from './json-response.ts';

/** A condition for the broker to be ready. */
export interface ReadinessCheck {
  /** The subject: `storage`, `metadata quorum`. */
  readonly name: string;
  readonly ready: boolean;
  /** The state in words, such as the reason why it is not ready. */
  readonly detail?: string;
  /**
   * Problems of the cluster that do not affect the readiness of this broker: restarting it, or sending its clients elsewhere, would make
   * them worse.
   */
  readonly warnings?: readonly string[];
  /** What a single failure would break. A risk changes no status, because scripts wait for a healthy cluster. */
  readonly risks?: readonly string[];
}

/** Whether this broker's machine can stop. */
export interface StopHealth {
  /** What the stop would make unavailable now, but not later. */
  readonly problems: readonly string[];
  /** What it makes unavailable at any time. A risk changes no status, because waiting cannot help. */
  readonly risks: readonly string[];
  /** How long clients may still fail to reach a broker that would take over. It changes no status. */
  readonly delaySeconds?: number;
}

/** Routes that another package adds to the listener, with request variables of their own. */
// biome-ignore lint/suspicious/noExplicitAny: Hono's environment type is invariant, and only that package knows it.
export type MountedApp = Hono<any>;

/** The data sources of the routes. */
export interface AdminContent {
  readonly version: string;
  readiness(): readonly ReadinessCheck[];
  /** By default, `/health/stop` is not served. */
  readonly stopHealth?: (() => Promise<StopHealth>) | undefined;
  families(): readonly MetricFamily[];
  /** Authenticates clients. By default, every client may read everything. */
  readonly checkLogin?: AdminAuthenticator | undefined;
  /** Authenticates users on behalf of the machine's admin listener. */
  readonly authenticateForMachine?: AdminAuthenticator | undefined;
  /** The console, which does its own authentication. Default: none. */
  readonly console?: MountedApp | undefined;
}

/** The paths of the admin listener, and what they return. */
export const adminPaths = {
  '/health/live': '200 while the process responds',
  '/health/ready': '200 when this broker can serve clients, otherwise 503 with the checks that fail',
  '/health/cluster':
    '200 when every partition has a leader and all replicas in sync, and no broker is slow, otherwise 503 with the problems',
  '/health/stop':
    '200 when no partition and no quorum needs this machine while others are down or behind, otherwise 503 with the problems',
  '/metrics': 'metrics of the broker and its process for Prometheus',
  '/api/v1': 'the HTTP API of the console, which browsers get at /',
};

export function buildRoutes(content: AdminContent, clock: Clock, logger: Logger): AdminApp {
  const app: AdminApp = new Hono();
  if (content.console !== undefined) app.route('/', content.console);
  if (content.checkLogin !== undefined) app.use(requireAuthentication(content.checkLogin));
  if (content.authenticateForMachine !== undefined) addAuthenticationRoute(app, content.authenticateForMachine);
  app.get('/', (context) =>
    respondWithJson(context, 200, { name: 'streambus', version: content.version, paths: adminPaths }),
  );
  app.get('/health/live', (context) => respondWithJson(context, 200, { status: 'live' }));
  app.get('/health/ready', (context) => respondWithReadiness(context, content.readiness()));
  app.get('/health/cluster', (context) => respondWithClusterHealth(context, content.readiness()));
  const { stopHealth } = content;
  if (stopHealth !== undefined)
    app.get('/health/stop', async (context) => respondWithHealth(context, await stopHealth()));
  app.get('/metrics', metricsHandler(content.families, clock, logger));
  app.notFound((context) => respondWithoutRoute(app, context));
  app.onError((err, context) => {
    logger.error({ err, path: context.req.path }, 'cannot handle an HTTP request');
    return respondWithJson(context, 500, { error: 'internal error: the log of the broker has the reason' });
  });
  return app;
}

/** Responds with 405 if the path has routes for other methods, and otherwise with 404. */
export function respondWithoutRoute(app: AdminApp, context: AdminContext): Response {
  const { method = '', url } = context.env.incoming;
  const allowed = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE'].filter((each) => {
    const [matches] = app.router.match(each === 'HEAD' ? 'GET' : each, context.req.path);
    // Middleware matches every method.
    return matches.some(([[, route]]) => route.method !== 'ALL');
  });
  const body = { error: `no route for ${method} ${url}`, paths: adminPaths };
  if (allowed.length === 0 || allowed.includes(method)) return respondWithJson(context, 404, body);
  context.header('allow', allowed.join(', '));
  return respondWithJson(context, 405, body);
}

function respondWithReadiness(context: AdminContext, checks: readonly ReadinessCheck[]): Response {
  const ready = checks.every((check) => check.ready);
  const status = ready ? 'ready' : 'not ready';
  if (context.get('isBrief') === true) return respondWithJson(context, ready ? 200 : 503, { status });
  const warnings = warningsOf(checks);
  return respondWithJson(context, ready ? 200 : 503, {
    status,
    ...(warnings.length > 0 && { warnings }),
    checks: checks.map(({ warnings: _warnings, risks: _risks, ...check }) => check),
  });
}

function respondWithClusterHealth(context: AdminContext, checks: readonly ReadinessCheck[]): Response {
  // A broker that is not ready may not know the state of the cluster.
  const missing = checks.filter(({ ready }) => !ready).map(({ name, detail }) => `this broker: ${name}: ${detail}`);
  const problems = [...missing, ...warningsOf(checks)];
  return respondWithHealth(context, { problems, risks: checks.flatMap((check) => check.risks ?? []) });
}

function respondWithHealth(context: AdminContext, { problems, risks, delaySeconds = 0 }: StopHealth): Response {
  const healthy = problems.length === 0;
  const isBrief = context.get('isBrief') === true;
  return respondWithJson(context, healthy ? 200 : 503, {
    status: healthy ? 'healthy' : 'unhealthy',
    ...(delaySeconds > 0 && { delaySeconds }),
    ...(!isBrief && { problems, ...(risks.length > 0 && { risks }) }),
  });
}

/** Writes to Node's response: a scrape can be many megabytes, and web streams would copy each piece. */
function metricsHandler(families: AdminContent['families'], clock: Clock, logger: Logger) {
  let exposition: Exposition | undefined;
  return async ({ env: { incoming, outgoing } }: AdminContext): Promise<Response> => {
    // Loads prom-client, which health probes do not need.
    const { createExposition } = await import('./exposition.ts');
    exposition ??= createExposition(families, clock);
    outgoing.writeHead(200, { 'content-type': exposition.contentType });
    if (incoming.method === 'HEAD') outgoing.end();
    else {
      await pipeline(exposition.read(), outgoing).catch((thrown: NodeJS.ErrnoException) => {
        reportIfProgrammingError(thrown);
        if (thrown.code === 'ERR_STREAM_PREMATURE_CLOSE') return;
        logger.error({ err: thrown }, 'cannot read the metrics');
      });
    }
    return RESPONSE_ALREADY_SENT;
  };
}

function warningsOf(checks: readonly ReadinessCheck[]): readonly string[] {
  return checks.flatMap(({ warnings = [] }) => warnings);
}
