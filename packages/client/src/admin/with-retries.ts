import { apis } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import type { ClusterLink, Target } from '../cluster/cluster-link.ts';
import { ClientError } from '../support/errors/client-error.ts';
import type { AdminTransport } from './operations/transport.ts';

/** Their responses do not show that a broker is isolated. Metadata does, and leads a new client to another broker. */
const unmarkedReads: ReadonlySet<number> = new Set(
  [apis.describeAcls, apis.describeClientQuotas, apis.describeConfigs, apis.describeUserScramCredentials].map(
    ({ key }) => key,
  ),
);

/**
 * Repeats operations while they throw retriable errors, until the client's timeout. Before each retry, the coordinators
 * and brokers that the attempt has used are looked up again.
 *
 * @param what - for the error message: `create the topic orders`
 * @param attempt - `mayBeApplied` is true if an earlier attempt got no response, so its change may have taken effect
 * @param signal - stops the retries, and rejects with its reason
 */
export function withRetries<T>(
  link: ClusterLink,
  what: string,
  attempt: (transport: AdminTransport, mayBeApplied: boolean) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  const used: Target[] = [];
  let mayBeApplied = false;
  let isOver = false;
  const transport: AdminTransport = {
    call(target, api, request, limits) {
      // An attempt that has outlasted the timeout must not take its next step.
      if (isOver) return Promise.reject(new ClientError('CLIENT_TIMEOUT', `cannot ${what} after its timeout`));
      used.push(target);
      const send = () => link.call(target, api, request, limits);
      const needsMetadata = target === 'any' && link.view.brokers.size === 0 && unmarkedReads.has(api.key);
      return needsMetadata ? link.call('any', apis.metadata, { topics: [] }).then(send) : send();
    },
  };
  const result = link.retry(what, () => attempt(transport, mayBeApplied), {
    signal,
    onRetry({ outcome }) {
      mayBeApplied ||= outcome === 'unknown';
      let needsMetadata = false;
      for (const target of used.splice(0)) {
        if (typeof target === 'object' && 'coordinator' in target)
          link.forgetCoordinator(target.coordinator, target.key);
        else needsMetadata ||= target !== 'any';
      }
      if (needsMetadata) link.refresh().catch(fallbackTo(undefined));
    },
  });
  return result.finally(() => {
    isOver = true;
  });
}
