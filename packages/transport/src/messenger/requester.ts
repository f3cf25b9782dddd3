import { assert, toError } from '@streambus/runtime';
import type { SendResult } from '../api/transport.ts';
import { decodeMessage } from '../connection/receivers.ts';
import { LinkedList, type ListEntry } from '../tools/linked-list.ts';
import { Budget } from './budget.ts';
import type { Expiring } from './deadlines.ts';
import type { AnyRequest } from './define-request.ts';
import { decodeRejection, type Envelope, protocolMaxOpenRequests, toChunks } from './envelope.ts';
import { connectionLost, type Failure, remoteFailure, sendFailures, toMessengerError } from './failures.ts';
import type { CallOptions } from './messenger.ts';
import type { Payload } from './payload.ts';
import { createPendingBudget, type Route, tooManyPending } from './route.ts';
import type { Outgoing } from './send-queue.ts';

/** Where a call is: behind the limit of open requests, in the send queue, or with the transport or the peer. */
type CallState =
  | { readonly name: 'waiting'; readonly entry: ListEntry<Call> }
  | { readonly name: 'queued'; readonly entry: ListEntry<Outgoing> }
  | { readonly name: 'sent' | 'ended' };

const sent: CallState = { name: 'sent' };
const ended: CallState = { name: 'ended' };

interface Call extends Expiring {
  readonly id: number;
  /** Its position in the order of the calls. Unlike the id, it does not wrap around. */
  readonly sequence: number;
  readonly payload: Payload;
  state: CallState;
  unwatch(): void;
  resolve(response: unknown): void;
  reject(error: Error): void;
}

/**
 * The calls of one request to one node.
 *
 * It keeps no more requests open than the definition allows, so a peer with the same limits never has to refuse one.
 * A cancelled request frees its place at once, because its `cancel` precedes every later request on the channel.
 */
export class Requester {
  readonly #route: Route<Envelope>;
  readonly #definition: AnyRequest;
  readonly #subject: string;
  readonly #calls = new Map<number, Call>();
  readonly #waiting = new LinkedList<Call>();
  readonly #pending: Budget;
  /** The calls that are queued or sent. */
  readonly #open: Budget;
  #lastId = 0;
  #lastCalled = 0;
  #lastSent = 0;
  #isAdmitting = false;

  /** @param subject - names these calls in errors */
  constructor(route: Route<Envelope>, definition: AnyRequest, subject: string) {
    this.#route = route;
    this.#definition = definition;
    this.#subject = subject;
    this.#pending = createPendingBudget(definition);
    // With `failFast` the peer decides, because requests that it has already responded to still count here.
    this.#open = definition.failFast
      ? new Budget(protocolMaxOpenRequests, Number.POSITIVE_INFINITY)
      : new Budget(definition.maxOpenRequests, definition.maxOpenBytes);
  }

  /** @throws MessengerError */
  request(payload: Payload, options: CallOptions): Promise<unknown> {
    if (!this.#pending.tryAdd(payload.length))
      throw toMessengerError(this.#subject, tooManyPending(this.#pending), false);
    return new Promise((resolve, reject) => {
      const call: Call = {
        id: this.#nextId(),
        sequence: ++this.#lastCalled,
        payload,
        state: ended,
        unwatch: () => {},
        resolve,
        reject,
        describeWait: () => this.#describeWait(call),
        fail: (failure) => this.#cancel(call, failure),
      };
      call.unwatch = this.#route.deadlines.watch(call, options);
      call.state = { name: 'waiting', entry: this.#waiting.push(call) };
      this.#calls.set(call.id, call);
      this.#admit();
      if (this.#definition.failFast && call.state.name === 'waiting') {
        this.#fail(call, { code: 'MESSENGER_BUSY', reason: `${protocolMaxOpenRequests} requests are already open` });
      }
    });
  }

  /** Handles a `response` or a `failure`. One for a call that has ended is ignored. */
  onResponse(kind: 'response' | 'failure', id: number, body: Uint8Array): void {
    const call = this.#calls.get(id);
    if (call?.state.name !== 'sent') return;
    if (kind === 'failure') {
      this.#fail(call, remoteFailure(decodeRejection(body)));
      return;
    }
    let response: unknown;
    try {
      response = decodeMessage(this.#definition.response, body);
    } catch (cause) {
      const reason = `its response cannot be decoded: ${toError(cause).message}`;
      this.#fail(call, { code: 'MESSENGER_INVALID_MESSAGE', reason, cause });
      return;
    }
    this.#end(call);
    call.resolve(response);
  }

  /** Fails the calls that were sent. The others wait for the next connection. */
  onDisconnected(): void {
    const lost = [...this.#calls.values()].filter(({ state }) => state.name === 'sent');
    for (const call of lost) this.#fail(call, connectionLost);
  }

  failAll(failure: Failure): void {
    // Newest first, so that no waiting call takes the place of a failed one.
    for (const call of [...this.#calls.values()].reverse()) this.#cancel(call, failure);
  }

  #nextId(): number {
    do this.#lastId = (this.#lastId + 1) >>> 0;
    while (this.#calls.has(this.#lastId));
    return this.#lastId;
  }

  /** Moves waiting calls to the send queue, as far as the limits allow. */
  #admit(): void {
    // A call that the transport refuses ends within this loop, which must not recurse for each of them.
    if (this.#isAdmitting) return;
    this.#isAdmitting = true;
    try {
      for (let entry = this.#waiting.first; entry !== undefined; entry = this.#waiting.first) {
        if (!this.#open.tryAdd(entry.value.payload.length)) return;
        this.#waiting.remove(entry);
        this.#send(entry.value);
      }
    } finally {
      this.#isAdmitting = false;
    }
  }

  #send(call: Call): void {
    const { queue } = this.#route;
    const entry = queue.push({
      waitsForConnection: !this.#definition.failFast,
      trySend: () => {
        // Otherwise a handler could run for a call that has failed with the outcome `rejected`.
        assert(call.state.name === 'queued', 'a call that was sent or has ended is not sent');
        return this.#trySend({ kind: 'request', id: call.id, chunks: call.payload.chunks });
      },
      onSent: () => {
        assert(call.sequence > this.#lastSent, 'requests are sent once, in the order of their calls');
        this.#lastSent = call.sequence;
        if (call.state !== ended) call.state = sent;
      },
      onFailed: (failure) => this.#fail(call, sendFailures[failure]),
    });
    call.state = { name: 'queued', entry };
    queue.flushIfFirst(entry);
  }

  #trySend(envelope: Envelope): SendResult {
    return this.#route.trySend(envelope, toChunks(envelope));
  }

  /** Fails a call, and tells the peer if it may have the request. */
  #cancel(call: Call, failure: Failure): void {
    if (call.state.name === 'sent') {
      const { id } = call;
      this.#route.queue.add({
        waitsForConnection: false,
        trySend: () => this.#trySend({ kind: 'cancel', id, chunks: [] }),
        onSent: () => {},
        // The peer aborts its handlers when the connection ends.
        onFailed: () => {},
      });
    }
    this.#fail(call, failure);
  }

  #fail(call: Call, failure: Failure): void {
    if (call.state.name === 'ended') return;
    const error = toMessengerError(this.#subject, failure, call.state.name === 'sent');
    this.#end(call);
    call.reject(error);
  }

  #end(call: Call): void {
    const { state, payload } = call;
    // The codec of the response may have aborted the call's signal.
    if (state === ended) return;
    call.state = ended;
    call.unwatch();
    this.#calls.delete(call.id);
    this.#pending.remove(payload.length);
    if (state.name === 'waiting') this.#waiting.remove(state.entry);
    else this.#open.remove(payload.length);
    assert(this.#calls.size > 0 || this.#open.isEmpty, 'only pending calls count as open');
    if (state.name === 'queued') this.#route.queue.withdraw(state.entry);
    this.#admit();
  }

  #describeWait({ state }: Call): string {
    if (state.name === 'sent') return 'the peer has not responded';
    if (!this.#route.queue.isEmpty) return this.#route.describeWait();
    return 'earlier requests have reached maxOpenRequests or maxOpenBytes';
  }
}
