import type { Logger } from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import type { NodeId } from '../api/options.ts';
import type { ConnectFailure } from '../api/reasons.ts';
import type { SendResult } from '../api/transport.ts';
import type { Deadlines } from './deadlines.ts';
import type { AnyRequest } from './define-request.ts';
import type { Envelope } from './envelope.ts';
import type { Failure } from './failures.ts';
import type { MessengerHandler } from './messenger.ts';
import { Requester } from './requester.ts';
import { Responder } from './responder.ts';
import type { Route } from './route.ts';
import { SendQueue } from './send-queue.ts';
import { Writer } from './writer.ts';

export interface PeerRoutesDependencies {
  readonly deadlines: Deadlines;
  readonly logger: Logger;
  readonly handlers: ReadonlyMap<AnyRequest, MessengerHandler<unknown, unknown>>;
  isStopped(): boolean;
  admits(from: NodeId): boolean;
  trySend(to: NodeId, channel: AnyChannel, message: unknown, chunks: readonly Uint8Array[]): SendResult;
}

/** Both directions of one request. They share a channel, and so a send queue. */
interface Exchange {
  readonly requester: Requester;
  readonly responder: Responder;
}

/** Names a call in errors. */
export function subjectOf(kind: 'request' | 'message', channel: AnyChannel, to: NodeId): string {
  return `${kind} '${channel.name}' to node ${to}`;
}

/** The state of a messenger for one node. Each route is created at its first use. */
export class PeerRoutes {
  /** The details of each reason why attempts have failed. Each is reported only once, so the latest is unknown. */
  readonly connectFailures: Map<ConnectFailure, string> = new Map();
  /** Whether the transport has shown that it has this node, and so will report its removal. */
  isKnown = false;
  readonly #id: NodeId;
  readonly #dependencies: PeerRoutesDependencies;
  readonly #queues = new Map<AnyChannel, SendQueue>();
  readonly #exchanges = new Map<AnyRequest, Exchange>();
  readonly #writers = new Map<AnyChannel, Writer>();

  constructor(id: NodeId, dependencies: PeerRoutesDependencies) {
    this.#id = id;
    this.#dependencies = dependencies;
  }

  exchange(definition: AnyRequest): Exchange {
    const known = this.#exchanges.get(definition);
    if (known !== undefined) return known;
    const { logger, handlers, isStopped, admits } = this.#dependencies;
    const route = this.#createRoute<Envelope>(definition);
    const exchange = {
      requester: new Requester(route, definition, subjectOf('request', definition, this.#id)),
      responder: new Responder(route, definition, {
        logger,
        isStopped,
        isAdmitted: () => admits(this.#id),
        handler: () => handlers.get(definition),
      }),
    };
    this.#exchanges.set(definition, exchange);
    return exchange;
  }

  writer(channel: AnyChannel): Writer {
    const known = this.#writers.get(channel);
    if (known !== undefined) return known;
    const writer = new Writer(this.#createRoute(channel), channel, subjectOf('message', channel, this.#id));
    this.#writers.set(channel, writer);
    return writer;
  }

  onConnected(): void {
    this.connectFailures.clear();
    for (const queue of this.#queues.values()) queue.flush();
  }

  onRoom(channelName: string): void {
    for (const [{ name }, queue] of this.#queues) if (name === channelName) queue.flush();
  }

  onDisconnected(): void {
    for (const queue of this.#queues.values()) queue.onDisconnected();
    for (const { requester, responder } of this.#exchanges.values()) {
      requester.onDisconnected();
      responder.onDisconnected();
    }
  }

  /** Fails every call, and aborts every handler. */
  close(failure: Failure): void {
    for (const writer of this.#writers.values()) writer.failAll(failure);
    for (const { requester, responder } of this.#exchanges.values()) {
      requester.failAll(failure);
      responder.stop();
    }
  }

  #createRoute<Message>(channel: AnyChannel): Route<Message> {
    const queue = new SendQueue();
    this.#queues.set(channel, queue);
    let lastResult: SendResult = 'queued';
    return {
      peer: this.#id,
      queue,
      deadlines: this.#dependencies.deadlines,
      trySend: (message, chunks) => {
        lastResult = this.#dependencies.trySend(this.#id, channel, message, chunks);
        if (lastResult !== 'unknown-peer' && lastResult !== 'stopped') this.isKnown = true;
        return lastResult;
      },
      describeWait: () => {
        const failures = Array.from(this.connectFailures, ([failure, detail]) => `${failure}: ${detail}`);
        if (failures.length > 0) return `the peer is not connected (${failures.join('; ')})`;
        return lastResult === 'queue-full' ? "the channel's queue is full" : 'the peer is not connected';
      },
    };
  }
}
