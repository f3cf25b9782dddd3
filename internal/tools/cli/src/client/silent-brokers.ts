import type { AdminTransport } from '@streambus/client/admin';
import { type Api, apis } from '@streambus/kafka';
import { delay, fallbackTo } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { CliError } from '../base/errors.ts';
import type { ClientConnection } from './client-connection.ts';
import { contactBroker } from './first-contact.ts';

const overdueAfterMs = 1000;
const checkEveryMs = 250;

/** A request was abandoned, because the cluster has fenced its broker meanwhile. */
export class FencedBrokerError extends CliError {}

/** Whether a request changes nothing, so that it can be abandoned and repeated. */
export function isRead({ name }: Api, request: object): boolean {
  return (
    /^(Describe|List|Find|Metadata|OffsetFetch)/.test(name) || ('action' in request && request.action === 'describe')
  );
}

/** Returns the response, or undefined once it is overdue and `isLost` finds that it will not come. */
export async function unlessLost<Response>(
  response: Promise<Response>,
  isLost: (ended: AbortSignal) => Promise<boolean>,
): Promise<Response | undefined> {
  const ended = new AbortController();
  const watch = async (): Promise<undefined> => {
    do await delay(nodeClock, overdueAfterMs, ended.signal);
    while (!(await isLost(ended.signal).catch(fallbackTo(false))));
  };
  return Promise.race([response, watch()]).finally(() => ended.abort());
}

/** Waits until another broker no longer lists this one. @param others - a connection to the other brokers */
export async function untilFenced(id: number, others: ClientConnection, ended: AbortSignal): Promise<true> {
  const { broker } = await contactBroker(others, 'cannot ask another broker');
  try {
    for (; ; await delay(nodeClock, checkEveryMs, ended)) {
      const { brokers } = await broker.call(apis.metadata, { topics: [] });
      if (brokers.every(({ nodeId }) => nodeId !== id)) return true;
    }
  } finally {
    broker.close();
  }
}

/** Reads once more if a broker was fenced during the first attempt, because others now have its partitions and groups. */
export async function readAcrossFailover<Transport extends AdminTransport, Result>(
  transport: Transport,
  read: (transport: Transport) => Promise<Result>,
): Promise<Result> {
  let wasFenced = false;
  const call: AdminTransport['call'] = (target, api, request, limits) =>
    transport.call(target, api, request, limits).catch((thrown: unknown) => {
      wasFenced ||= thrown instanceof FencedBrokerError;
      throw thrown;
    });
  const first = read({ ...transport, call });
  await first.catch(fallbackTo(undefined));
  return wasFenced ? read(transport) : first;
}
