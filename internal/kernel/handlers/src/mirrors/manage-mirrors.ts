import { manageMirrors, mirrorActions } from '@streambus/broker-api';
import { errorCode } from '@streambus/kafka';
import { clusterResource } from '@streambus/security';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

/** The permission on the cluster that each client action needs. */
const rights = {
  list: 'describe',
  create: 'alter',
  alter: 'alter',
  pause: 'alter',
  resume: 'alter',
  stop: 'alter',
} as const;

const isClientAction = (action: string | undefined): action is keyof typeof rights =>
  action !== undefined && Object.hasOwn(rights, action);

/** Creates, lists and stops mirrors of other clusters. */
export function manageMirrorsHandler({
  authorizer,
  mirrors,
}: Pick<BrokerServices, 'authorizer' | 'mirrors'>): Handler<typeof manageMirrors> {
  return {
    api: manageMirrors,
    async handle(request, context) {
      const action = mirrorActions[request.action];
      if (!isClientAction(action)) {
        const errorMessage = `there is no action ${request.action}`;
        return { errorCode: errorCode('INVALID_REQUEST'), errorMessage, mirrors: [] };
      }
      if (!authorizer.allows(context, rights[action], 'cluster', clusterResource))
        return { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED'), mirrors: [] };
      return mirrors.answer(request, context.apiVersion);
    },
  };
}
