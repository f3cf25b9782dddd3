import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

/** Among StreamBus's own APIs are those that describe the fault. */
const firstOwnKey = 1000;

/**
 * Holds a change back while this broker's metadata is stuck, as on a hung disk. It could still propose the change, but
 * would authorize it by ACLs that may have been revoked. The isolation closes the connection meanwhile.
 */
export function withCurrentPermissions(
  handler: Handler,
  { isolation, store }: Pick<BrokerServices, 'isolation' | 'store'>,
): Handler {
  if (isolation === undefined || handler.api.key >= firstOwnKey) return handler;
  return {
    ...handler,
    handle(request, context) {
      if (isolation.isBehind !== true) return handler.handle(request, context);
      return store.read({ barrier: true, signal: context.signal }).then(() => handler.handle(request, context));
    },
  };
}
