import { type ClusterLink, protocolError } from '@streambus/client/parts';
import { type Api, errorCodes, type RequestInputOf, type ResponseOf } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';

/** A response from the controller. */
export interface ControllerAnswer<A extends Api> {
  readonly response: ResponseOf<A>;
  /** Whether an earlier attempt may have taken effect. */
  readonly isRepeated: boolean;
}

/**
 * Sends a request to the controller, and retries if the controller has moved to another broker.
 *
 * @param codesOf - returns the error codes in a response
 *
 * @throws ClientError if no response arrives
 */
export async function askController<A extends Api>(
  link: ClusterLink,
  what: string,
  api: A,
  request: RequestInputOf<A>,
  codesOf: (response: ResponseOf<A>) => readonly number[],
): Promise<ControllerAnswer<A>> {
  let isRepeated = false;
  const response = await link.retry(
    what,
    async () => {
      const answer = await link.call('controller', api, request);
      if (codesOf(answer).includes(errorCodes.NOT_CONTROLLER)) {
        await link.refresh();
        throw protocolError(`cannot ${what}`, errorCodes.NOT_CONTROLLER);
      }
      return answer;
    },
    {
      onRetry: ({ outcome }) => {
        isRepeated ||= outcome === 'unknown';
        link.refresh().catch(fallbackTo(undefined));
      },
    },
  );
  return { response, isRepeated };
}
