/**
 * The console of a broker: a page for browsers, and the HTTP API that it uses.
 *
 * @packageDocumentation
 */

export { apiRoutes } from './api/routes.ts';
export type { Route, RouteTypes } from './http/route.ts';
