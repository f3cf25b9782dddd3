import { apis, errorCodes } from '@streambus/kafka';
import type { Handler, RequestContext } from '@streambus/server';

type MetadataHandler = Handler<typeof apis.metadata>;

/**
 * Refuses the requests of a handler while the metadata is stuck, because its users and ACLs may have been revoked. A
 * closed connection is the only refusal that is retriable in every API.
 */
export function refuseWhileBehind(handler: Handler, isolation: { readonly isBehind: boolean }): Handler {
  const refusal =
    handler.api.key === apis.metadata.key ? (listOnlyBrokers(handler as MetadataHandler) as Handler) : undefined;
  return {
    ...handler,
    handle(request, context) {
      if (!isolation.isBehind) return handler.handle(request, context);
      return refusal === undefined ? disconnect(context) : refusal.handle(request, context);
    },
  };
}

/** A client that knows only this broker needs the addresses of the others, which require no permission. */
function listOnlyBrokers(handler: MetadataHandler): MetadataHandler {
  return {
    ...handler,
    async handle(request, context) {
      // The list of all topics has no error code, and version 0 cannot ask for no topics.
      if (request.topics === null || context.apiVersion === 0) return disconnect(context);
      const response = await handler.handle({ ...request, topics: [] }, context);
      const topics = request.topics.map(({ name, topicId }) => ({
        name: name ?? (context.apiVersion < 12 ? '' : null),
        topicId,
        errorCode: errorCodes.LEADER_NOT_AVAILABLE,
        partitions: [],
      }));
      return response && { ...response, topics };
    },
  };
}

function disconnect(context: RequestContext): undefined {
  context.disconnect?.();
}
