import {
  type Api,
  apis,
  type ErrorName,
  errorCode,
  type FetchRequest,
  type MetadataRequest,
  type MetadataResponseInput,
  type ProduceRequest,
  type RequestOf,
  type ResponseInputOf,
} from '@streambus/kafka';
import { type Clock, type Deferred, delay, onAbort, type SocketAddress } from '@streambus/runtime';
import { errorResponse, type Handler, type RequestContext } from '@streambus/server';
import type { FaultRule } from './fault-rule.ts';
import { namesIn } from './request-names.ts';

/** APIs whose responses have a session-level error in addition to partition errors. */
const withSession: ReadonlySet<Api> = new Set<Api>([apis.fetch, apis.shareFetch, apis.shareAcknowledge]);

/** Session errors, after which clients start a new session. */
const sessionErrors: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'FETCH_SESSION_ID_NOT_FOUND',
  'FETCH_SESSION_TOPIC_ID_ERROR',
  'INVALID_FETCH_SESSION_EPOCH',
  'INVALID_SHARE_SESSION_EPOCH',
  'SHARE_SESSION_LIMIT_REACHED',
  'SHARE_SESSION_NOT_FOUND',
  'GROUP_AUTHORIZATION_FAILED',
]);

export interface RequestFaultsDependencies {
  readonly clock: Clock;
  /** Consumes one use of a fault. @returns false if no use is left */
  take(id: number): boolean | Promise<boolean>;
  /** Returns the id of a topic, under which newer requests name it. */
  topicId(name: string): string | undefined;
  /** Closes the connection of a client. */
  disconnect(client: SocketAddress): void;
}

type AnyResponse = ResponseInputOf<Api> | undefined;

/** A fault, until it is cleared. */
interface ActiveFault {
  readonly rule: FaultRule;
  /** Ends delays. */
  readonly cleared: AbortController;
  /** It affects no further request. */
  isSpent: boolean;
}

/** Applies the faults of a test to the requests of clients. */
export class RequestFaults {
  readonly #dependencies: RequestFaultsDependencies;
  readonly #faults = new Map<number, ActiveFault>();
  /** The rules of the faults that have uses left. */
  #rules: readonly FaultRule[] = [];
  /** Set while the broker is paused. */
  #paused: Deferred<void> | undefined;

  constructor(dependencies: RequestFaultsDependencies) {
    this.#dependencies = dependencies;
  }

  get isPaused(): boolean {
    return this.#paused !== undefined;
  }

  add(rule: FaultRule): void {
    this.#faults.set(rule.id, { rule, cleared: new AbortController(), isSpent: false });
    this.#update();
  }

  /** The fault affects no further request. Responses that it delays stay delayed. */
  end(id: number): void {
    const fault = this.#faults.get(id);
    if (fault !== undefined) fault.isSpent = true;
    this.#update();
  }

  /** Removes faults. Responses that they delay are sent at once. @param ids - default: all */
  clear(ids: Iterable<number> = [...this.#faults.keys()]): void {
    for (const id of ids) {
      this.#faults.get(id)?.cleared.abort();
      this.#faults.delete(id);
    }
    this.#update();
  }

  /** Requests wait until {@link resume}. */
  pause(): void {
    this.#paused ??= Promise.withResolvers();
  }

  resume(): void {
    this.#paused?.resolve();
    this.#paused = undefined;
  }

  /** Returns a handler that behaves like the given one until there is a fault for it. */
  wrap(handler: Handler): Handler {
    const isCalm = (): boolean => this.#rules.length === 0 && this.#paused === undefined;
    return {
      api: handler.api,
      get pipelined() {
        // Otherwise a delayed response would let later requests take effect before this one.
        return handler.pipelined === true && isCalm();
      },
      handle: (request, context) => {
        if (!isCalm()) return this.#handleWithFaults(handler, request, context);
        const response = handler.handle(request, context);
        return response instanceof Promise ? response.then((resolved) => this.#whenResumed(resolved)) : response;
      },
    };
  }

  /** A request for new records may have waited since before the pause. */
  #whenResumed(response: AnyResponse): AnyResponse | Promise<AnyResponse> {
    return this.#paused === undefined ? response : this.#paused.promise.then(() => response);
  }

  #update(): void {
    this.#rules = Array.from(this.#faults.values()).flatMap(({ rule, isSpent }) => (isSpent ? [] : [rule]));
  }

  async #handleWithFaults(handler: Handler, request: RequestOf<Api>, context: RequestContext): Promise<AnyResponse> {
    await this.#paused?.promise;
    const { api } = handler;
    const delays: FaultRule[] = [];
    let spoiler: FaultRule | undefined;
    for (const rule of this.#rules) {
      if (!isMeant(rule, api, request, context, this.#dependencies)) continue;
      if (hidesTopics(rule, api, request)) return restartedSession;
      // A request has only one response, so only one fault can alter it.
      if (rule.effect.kind !== 'delay' && spoiler !== undefined) continue;
      if (!(await this.#dependencies.take(rule.id))) continue;
      if (rule.effect.kind === 'delay') delays.push(rule);
      else spoiler = rule;
    }
    // The request is executed even if the client has stopped waiting, because it had already arrived.
    const isCarriedOut = spoiler === undefined || spoiler.isCarriedOut || api === apis.metadata;
    const response = isCarriedOut ? await handler.handle(request, context) : undefined;
    for (const rule of delays) await this.#wait(rule, context);
    return this.#whenResumed(
      spoiler === undefined ? response : await this.#spoil(spoiler, api, request, context, response),
    );
  }

  /** @param response - undefined if the request was not carried out */
  async #spoil(
    { effect }: FaultRule,
    api: Api,
    request: RequestOf<Api>,
    context: RequestContext,
    response: AnyResponse,
  ): Promise<AnyResponse> {
    if (effect.kind !== 'fail') {
      this.#dependencies.disconnect(context.remoteAddress);
      await new Promise<void>((resolve) => onAbort(context.signal, resolve));
      return undefined;
    }
    if (api === apis.produce && (request as ProduceRequest).acks === 0) {
      context.failUnanswered(effect.error, 'a test has asked for this error');
      return undefined;
    }
    if (api === apis.metadata) return failedMetadata(response as MetadataResponseInput, effect.error) as AnyResponse;
    return failedResponse(api, request, effect.error);
  }

  async #wait({ id, effect }: FaultRule, { signal }: RequestContext): Promise<void> {
    const cleared = this.#faults.get(id)?.cleared;
    if (cleared === undefined || effect.kind !== 'delay') return;
    await delay(this.#dependencies.clock, effect.delayMs, AbortSignal.any([signal, cleared.signal])).catch(() => {});
  }
}

function isMeant(
  { api: name, clientId, topic, groupId }: FaultRule,
  api: Api,
  request: RequestOf<Api>,
  context: RequestContext,
  { topicId }: RequestFaultsDependencies,
): boolean {
  if (name !== api.name || (clientId !== undefined && clientId !== context.clientId)) return false;
  // When clients connect, they request only the list of brokers.
  if (api === apis.metadata && (request as MetadataRequest).topics?.length === 0) return false;
  if (topic === undefined && groupId === undefined) return true;
  const names = namesIn(api, request);
  if (groupId !== undefined && !names.group.has(groupId)) return false;
  if (topic === undefined || names.topic.has(topic) || isIncremental(api, request)) return true;
  const id = topicId(topic);
  return id !== undefined && names.topic.has(id);
}

/** Whether a fetch names only the partitions that have changed since the last one of its session. */
function isIncremental(api: Api, request: RequestOf<Api>): boolean {
  return api === apis.fetch && (request as FetchRequest).sessionEpoch > 0;
}

/** Whether the topics of the request are unknown. In a new session the client names all of them. */
function hidesTopics({ effect, topic }: FaultRule, api: Api, request: RequestOf<Api>): boolean {
  return (effect.kind === 'fail' || topic !== undefined) && isIncremental(api, request);
}

const restartedSession: AnyResponse = {
  errorCode: errorCode('FETCH_SESSION_ID_NOT_FOUND'),
  throttleTimeMs: 0,
  responses: [],
};

/** Builds the response with which a broker refuses a request. */
function failedResponse(api: Api, request: object, error: ErrorName): ResponseInputOf<Api> {
  const response = errorResponse(api, request, errorCode(error));
  // Clients read the errors of partitions only when the session has none.
  if (withSession.has(api) && !sessionErrors.has(error)) return { ...response, errorCode: 0 };
  return response;
}

/**
 * Puts an error into the topics of a Metadata response. The brokers must stay, because clients forget brokers that are
 * not listed.
 */
function failedMetadata(response: MetadataResponseInput, error: ErrorName): MetadataResponseInput {
  const code = errorCode(error);
  return { ...response, topics: response.topics.map((topic) => ({ ...topic, errorCode: code, partitions: [] })) };
}
