/**
 * A server for the Kafka protocol: it reads requests, calls the handler of their API, and sends the responses in order.
 *
 * @packageDocumentation
 */

export { errorResponse } from './authentication/error-response.ts';
export type { LoginClient, LoginService } from './authentication/login-service.ts';
export type { ConnectionOptions, IdentifiedConnection } from './connection-options.ts';
export type { Answer, AnyHandler, ClientSoftware, Handler, RequestContext } from './handler.ts';
export type { HttpClient, ServeHttp } from './http-client.ts';
export { KafkaServer, type KafkaServerDependencies } from './kafka-server.ts';
export type { RequestQuotas } from './quotas/request-quotas.ts';
export { RequestRouter } from './request-router.ts';
export { createServerMetrics, type ServerMetrics } from './server-metrics.ts';
export { defaultServerOptions, type KafkaServerOptions } from './server-options.ts';
