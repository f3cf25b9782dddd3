import { assert, type Logger, silentLogger, toError, warnOnce } from '@streambus/runtime';
import { decodeMessage } from '../connection/receivers.ts';
import { LinkedList, type ListEntry } from '../tools/linked-list.ts';
import { Budget } from './budget.ts';
import type { AnyRequest } from './define-request.ts';
import {
  type Envelope,
  encodeRejection,
  errorCodeOf,
  protocolMaxOpenRequests,
  type Rejection,
  toChunks,
} from './envelope.ts';
import type { MessengerHandler } from './messenger.ts';
import { encodePayload } from './payload.ts';
import type { Route } from './route.ts';
import type { Outgoing } from './send-queue.ts';

/** Where a request is: behind handlers that are still running, with its handler, or in the send queue as a response. */
type RequestState =
  | { readonly name: 'waiting'; readonly entry: ListEntry<Waiting> }
  | { readonly name: 'running'; readonly controller: AbortController }
  | { readonly name: 'responding'; entry?: ListEntry<Outgoing> }
  | { readonly name: 'ended' };

const ended: RequestState = { name: 'ended' };

interface OpenRequest {
  readonly id: number;
  /** Its position in the order of arrival. The peer chooses the id, so that shows no order. */
  readonly sequence: number;
  /** Undefined if the request was refused, and does not count towards the limits. */
  readonly acceptedBytes: number | undefined;
  state: RequestState;
}

interface Waiting {
  readonly request: OpenRequest;
  readonly body: Uint8Array;
}

export interface ResponderDependencies {
  readonly logger: Logger;
  handler(): MessengerHandler<unknown, unknown> | undefined;
  isStopped(): boolean;
  isAdmitted(): boolean;
}

/**
 * The requests of one type from one node.
 *
 * Invariants:
 * 1. A request is open until the transport has accepted its response, so a peer that does not read is bounded too.
 * 2. A handler counts as running until it returns, even after a cancellation or a lost connection.
 * 3. Every request of a caller that keeps the protocol's limit gets a response or a failure, unless the caller cancels
 *    it or the connection ends.
 */
export class Responder {
  readonly #route: Route<Envelope>;
  readonly #definition: AnyRequest;
  readonly #dependencies: ResponderDependencies;
  readonly #open = new Map<number, OpenRequest>();
  readonly #waiting = new LinkedList<Waiting>();
  readonly #accepted: Budget;
  readonly #running: Budget;
  #lastArrived = 0;
  #lastStarted = 0;

  constructor(route: Route<Envelope>, definition: AnyRequest, dependencies: ResponderDependencies) {
    this.#route = route;
    this.#definition = definition;
    this.#dependencies = dependencies;
    this.#accepted = new Budget(definition.maxOpenRequests, definition.maxOpenBytes);
    this.#running = new Budget(definition.maxOpenRequests, definition.maxOpenBytes);
  }

  onRequest(id: number, body: Uint8Array): void {
    // Only a peer that breaks the protocol gets here, and remembering its refusals would take unbounded memory.
    if (this.#open.has(id) || this.#open.size >= protocolMaxOpenRequests) return;
    const isStopped = this.#dependencies.isStopped();
    const isAccepted = !isStopped && this.#accepted.tryAdd(body.length);
    const acceptedBytes = isAccepted ? body.length : undefined;
    const request: OpenRequest = { id, sequence: ++this.#lastArrived, acceptedBytes, state: ended };
    this.#open.set(id, request);
    if (!isAccepted) {
      this.#reject(request, isStopped ? { type: 'stopping', message: '' } : this.#busy());
      return;
    }
    request.state = { name: 'waiting', entry: this.#waiting.push({ request, body }) };
    this.#startHandlers();
    if (this.#definition.failFast && request.state.name === 'waiting') this.#reject(request, this.#busy());
  }

  onCancel(id: number): void {
    const request = this.#open.get(id);
    if (request === undefined) return;
    this.#end(request);
    this.#startHandlers();
  }

  onDisconnected(): void {
    for (const request of [...this.#open.values()]) this.#end(request);
  }

  /** Aborts the handlers, and tells their callers. */
  stop(): void {
    for (const request of [...this.#open.values()]) {
      if (request.state.name === 'waiting') this.#reject(request, { type: 'stopping', message: '' });
      else if (request.state.name === 'running') this.#reject(request, { type: 'interrupted', message: '' });
    }
  }

  #busy(): Rejection {
    const { maxOpenRequests, maxOpenBytes } = this.#definition;
    const message = `it allows ${maxOpenRequests} open requests (maxOpenRequests) with ${maxOpenBytes} bytes (maxOpenBytes)`;
    return { type: 'busy', message };
  }

  #startHandlers(): void {
    for (let entry = this.#waiting.first; entry !== undefined; entry = this.#waiting.first) {
      if (!this.#running.tryAdd(entry.value.body.length)) return;
      this.#waiting.remove(entry);
      void this.#run(entry.value);
    }
  }

  async #run({ request, body }: Waiting): Promise<void> {
    assert(request.state.name === 'waiting', 'a handler starts only for a request that waits');
    assert(request.sequence > this.#lastStarted, 'handlers start once, in the order of their requests');
    this.#lastStarted = request.sequence;
    // The handler may transfer the body's memory to another thread, which sets its length to 0.
    const bytes = body.length;
    const controller = new AbortController();
    const running: RequestState = { name: 'running', controller };
    request.state = running;
    const result = await this.#callHandler(body, controller.signal);
    this.#running.remove(bytes);
    // Otherwise the request was cancelled, which is also the likely cause of an error.
    if (request.state === running) {
      request.state = ended;
      if ('response' in result) this.#respond(request, result.response);
      else this.#fail(request, result.type, result.thrown);
    }
    assert(
      request.state.name === 'responding' || this.#open.get(request.id) !== request,
      'a request whose handler has returned has a response, or has ended',
    );
    this.#startHandlers();
  }

  async #callHandler(
    body: Uint8Array,
    signal: AbortSignal,
  ): Promise<{ readonly response: unknown } | { readonly type: Rejection['type']; readonly thrown: unknown }> {
    if (!this.#dependencies.isAdmitted()) return { type: 'not-admitted', thrown: undefined };
    const handler = this.#dependencies.handler();
    if (handler === undefined) return { type: 'no-handler', thrown: undefined };
    let value: unknown;
    try {
      value = decodeMessage(this.#definition.request, body);
    } catch (thrown) {
      return { type: 'invalid-request', thrown };
    }
    try {
      return { response: await handler(this.#route.peer, value, { signal }) };
    } catch (thrown) {
      return { type: 'handler-failed', thrown };
    }
  }

  #respond(request: OpenRequest, response: unknown): void {
    let chunks: readonly Uint8Array[];
    try {
      ({ chunks } = encodePayload(this.#definition.response, response));
    } catch (thrown) {
      this.#fail(request, 'invalid-response', thrown);
      return;
    }
    this.#send(request, 'response', chunks);
  }

  /** Logs an error, and sends it to the caller. */
  #fail(request: OpenRequest, type: Rejection['type'], thrown: unknown): void {
    // A node that is still starting has no handler, which is not an error.
    if (type === 'no-handler' || type === 'not-admitted') {
      this.#reject(request, { type, message: '' });
      return;
    }
    const err = toError(thrown);
    const code = 'SB_REQUEST_HANDLER_FAILED';
    const fields = { peer: this.#route.peer, request: this.#definition.name, err, code };
    const { logger } = this.#dependencies;
    const description = describe(err);
    logger.warn(fields, 'cannot handle a request of another node');
    if (logger === silentLogger && !this.#definition.exposesErrors)
      warnOnce(
        `request '${this.#definition.name}' has failed: ${description.message}; pass a logger to see every error`,
        code,
      );
    this.#reject(request, { type, ...description });
  }

  #reject(request: OpenRequest, rejection: Rejection): void {
    this.#send(request, 'failure', this.#definition.exposesErrors ? [encodeRejection(rejection)] : []);
  }

  #send(request: OpenRequest, kind: 'response' | 'failure', chunks: readonly Uint8Array[]): void {
    const responding: RequestState = { name: 'responding' };
    this.#enter(request, responding);
    const envelope: Envelope = { kind, id: request.id, chunks };
    responding.entry = this.#route.queue.add({
      waitsForConnection: false,
      trySend: () => this.#route.trySend(envelope, toChunks(envelope)),
      onSent: () => this.#end(request),
      onFailed: (failure) => {
        if (failure === 'too-large' && chunks.length > 0) this.#onTooLarge(request, envelope);
        else this.#end(request);
      },
    });
  }

  /** A failure without a body fits wherever the request did. */
  #onTooLarge(request: OpenRequest, { kind, chunks }: Envelope): void {
    if (kind === 'failure') {
      this.#send(request, 'failure', []);
      return;
    }
    const bytes = chunks.reduce((sum, { length }) => sum + length, 0);
    const message = `the response has ${bytes} bytes, which with its header exceeds maxMessageBytes of one of the nodes`;
    this.#fail(request, 'response-too-large', new RangeError(message));
  }

  #end(request: OpenRequest): void {
    if (this.#open.get(request.id) !== request) return;
    this.#open.delete(request.id);
    if (request.acceptedBytes !== undefined) this.#accepted.remove(request.acceptedBytes);
    assert(this.#open.size > 0 || this.#accepted.isEmpty, 'only open requests count towards the limits');
    this.#enter(request, ended);
  }

  /** Changes the state of a request, and undoes what belonged to the previous one. */
  #enter(request: OpenRequest, next: RequestState): void {
    const { state } = request;
    request.state = next;
    if (state.name === 'waiting') this.#waiting.remove(state.entry);
    else if (state.name === 'running') state.controller.abort();
    else if (state.name === 'responding' && state.entry !== undefined) this.#route.queue.withdraw(state.entry);
  }
}

/** The fields of an error can be anything, including getters that throw. */
function describe(error: Error): Omit<Rejection, 'type'> {
  try {
    return { message: `${error.message}`, name: `${error.name}`, code: errorCodeOf(error) };
  } catch {
    return { message: 'an error that cannot be converted to a string' };
  }
}
