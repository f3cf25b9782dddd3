import { ClientError } from '../support/errors/client-error.ts';
import { warnOrRefuse } from '../support/options/strict.ts';
import type { ClusterLink } from './cluster-link.ts';

/**
 * Reports a result from a broker that has lost the controller. By default it is used, because that broker may be the
 * only survivor of its cluster.
 *
 * @throws ClientError with the option `strict`; retriable
 */
export function reportUnconfirmed({ settings }: ClusterLink, consequence: string): void {
  const message = `a broker has lost contact with its controller, so ${consequence}`;
  warnOrRefuse(settings, new ClientError('CLIENT_UNREACHABLE', message, { retriable: true }), 'SB_UNCONFIRMED');
}
