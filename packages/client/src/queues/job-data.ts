import type { ClusterLink } from '../cluster/cluster-link.ts';
import { warnIfEmptied } from '../records/topics/json-emptied.ts';
import { describeIssues, type StandardResult, type StandardSchema } from '../records/topics/standard-schema.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { isThenable, messageOf } from '../support/options/callbacks.ts';

type Validation = StandardResult<unknown> | Promise<StandardResult<unknown>>;

/** Converts the data of a queue's jobs to JSON and back. A job without data has a null value. */
export class JobData {
  readonly #link: Pick<ClusterLink, 'awaitCallback'>;
  readonly #queue: string;
  readonly #schema: StandardSchema | undefined;

  constructor(link: Pick<ClusterLink, 'awaitCallback'>, queue: string, schema: StandardSchema | undefined) {
    this.#link = link;
    this.#queue = queue;
    this.#schema = schema;
  }

  /**
   * The schema checks what the worker will parse, so that a value that JSON changes, such as a Date, is refused now.
   *
   * @returns a promise only if the schema is asynchronous
   * @throws ClientError `CLIENT_SCHEMA`
   */
  encode(data: unknown): string | null | Promise<string | null> {
    const text = this.#stringify(data);
    if (this.#schema === undefined) return text;
    let result: Validation;
    try {
      result = this.#schema['~standard'].validate(text === null ? undefined : JSON.parse(text));
    } catch (cause) {
      throw this.#invalid(messageOf(cause), cause);
    }
    const checked = this.#outputOf(result);
    return checked instanceof Promise ? checked.then(() => text) : text;
  }

  /**
   * @returns a promise only if the schema is asynchronous
   * @throws ClientError `CLIENT_SCHEMA`; an exception of the schema unchanged, because it does not prove the data invalid
   */
  decode(text: string | null): unknown {
    let parsed: unknown;
    try {
      parsed = text === null ? undefined : JSON.parse(text);
    } catch (cause) {
      throw this.#invalid(messageOf(cause), cause);
    }
    return this.#schema === undefined ? parsed : this.#outputOf(this.#schema['~standard'].validate(parsed));
  }

  #outputOf(result: Validation): unknown {
    if (!isThenable(result)) return this.#valueOf(result);
    return this.#link.awaitCallback(`the schema of ${this.#queue}`, result).then((later) => this.#valueOf(later));
  }

  #stringify(data: unknown): string | null {
    if (data === undefined) return null;
    if (data instanceof Promise) throw this.#invalid('it is a promise; await it first');
    let text: string | undefined;
    try {
      text = JSON.stringify(data);
    } catch (cause) {
      throw this.#invalid(messageOf(cause), cause);
    }
    if (text === undefined) throw this.#invalid(`it is a ${typeof data}, which JSON cannot contain`);
    warnIfEmptied(data, text, `the data of a job of ${this.#queue}`);
    return text;
  }

  #valueOf(result: StandardResult<unknown>): unknown {
    if (result.issues === undefined) return result.value;
    const reason = describeIssues(result.issues);
    const hint = /\bdate\b.*\bstring\b/i.test(reason)
      ? '; JSON has a string for a Date, which z.coerce.date() converts'
      : '';
    throw this.#invalid(reason + hint);
  }

  #invalid(reason: string, cause?: unknown): ClientError {
    return new ClientError('CLIENT_SCHEMA', `the data of a job of ${this.#queue} is not valid: ${reason}`, { cause });
  }
}

/** Parses the data of a stored job without a schema, so that invalid jobs can be listed too. */
export function parseLeniently(value: Uint8Array | null): unknown {
  if (value === null) return undefined;
  const text = new TextDecoder().decode(value);
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
