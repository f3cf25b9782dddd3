import type { AnyCodec } from '../records/topics/codec.ts';
import type { Topic } from '../records/topics/topic.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { show } from '../support/options/values.ts';

/** What happens to a record whose handler threw. */
export interface RetryPolicy {
  /** The initial backoff after a handler threw, in milliseconds. It doubles up to 5 minutes. Default 1000. */
  readonly retryDelayMs?: number | undefined;
  /**
   * The topic for records whose handler threw `maxAttempts` times, or threw a `NonRetryableError`. They are copied as
   * bytes, without its codecs. Default: none.
   */
  readonly deadLetterTopic?: string | Topic<AnyCodec, AnyCodec> | undefined;
  /** Only with `deadLetterTopic`. A retriable decoding error uses no attempt. Default 5. */
  readonly maxAttempts?: number | undefined;
}

/** @throws ClientError `CLIENT_INVALID` */
export function checkHandler(method: string, handler: unknown): void {
  if (typeof handler !== 'function')
    throw new ClientError('CLIENT_INVALID', `the handler of ${method} is ${show(handler)}; it must be a function`);
  // Calling a generator runs none of its code, so its records would be committed without being processed.
  if (Object.prototype.toString.call(handler).endsWith('GeneratorFunction]'))
    throw new ClientError(
      'CLIENT_INVALID',
      `the handler of ${method} is a generator; it must be a plain or async function`,
    );
}
