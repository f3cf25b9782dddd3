import { apiByKey, readCommonRequestHeader } from '@streambus/kafka';
import { type Clock, type Connection, isUint8Array, observeConnection } from '@streambus/runtime';
import type { Emitter } from '../events/emitter.ts';

/** The names of the request events. */
export interface RequestEvents {
  readonly REQUEST: string;
  readonly REQUEST_TIMEOUT: string;
  readonly REQUEST_QUEUE_SIZE: string;
}

/** The context for emitting request events. */
export interface RequestObserver {
  readonly clock: Clock;
  readonly emitter: Emitter;
  readonly events: RequestEvents;
  readonly clientId: string;
  readonly requestTimeoutMs: number;
  /** Called when a request is sent, and again with its duration when the response arrives. */
  onRequest(apiName: string, durationMs?: number): void;
  onTimeout(): void;
}

interface Sent {
  readonly apiKey: number;
  readonly apiName: string;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly broker: string;
  readonly clientId: string;
  readonly createdAt: number;
  readonly sentAt: number;
  readonly pendingDuration: number;
}

/** A timer may fire this much earlier than the wall clock suggests. */
const timerSlackMs = 1;
const lengthBytes = 4;
/** A response starts with its frame length and its correlation id. */
const responseHeadBytes = 8;

/** Emits request events for a connection. Only the header of each frame is parsed. */
export function observeRequests(connection: Connection, broker: string, observer: RequestObserver): Connection {
  const { clock, emitter, events, clientId, requestTimeoutMs, onRequest, onTimeout } = observer;
  const waiting = new Map<number, Sent>();
  const emitQueueSize = (): void =>
    emitter.emit(events.REQUEST_QUEUE_SIZE, { broker, clientId, queueSize: waiting.size });
  const send = (frame: Uint8Array): void => {
    const { apiKey, apiVersion, correlationId } = readCommonRequestHeader(frame.subarray(lengthBytes));
    const nowMs = clock.wallTimeMs();
    const apiName = apiByKey(apiKey)?.name ?? String(apiKey);
    waiting.set(correlationId, {
      apiKey,
      apiName,
      apiVersion,
      correlationId,
      broker,
      clientId,
      createdAt: nowMs,
      sentAt: nowMs,
      pendingDuration: 0,
    });
    emitQueueSize();
    onRequest(apiName);
  };
  const onResponse = (correlationId: number, size: number): void => {
    const sent = waiting.get(correlationId);
    if (sent === undefined) return;
    waiting.delete(correlationId);
    emitQueueSize();
    const duration = clock.wallTimeMs() - sent.sentAt;
    emitter.emit(events.REQUEST, { ...sent, duration, size });
    onRequest(sent.apiName, duration);
  };
  const close = (): void => {
    for (const sent of waiting.values()) {
      if (clock.wallTimeMs() - sent.sentAt < requestTimeoutMs - timerSlackMs) continue;
      emitter.emit(events.REQUEST_TIMEOUT, sent);
      onTimeout();
    }
    waiting.clear();
  };
  const frames = new ResponseFrames(onResponse);
  return observeConnection(connection, {
    onData: (chunk) => frames.push(chunk),
    // The client writes one request at a time, and its first chunk has the whole header.
    onWrite([first]) {
      if (isUint8Array(first)) send(first);
    },
    onClose: close,
  });
}

/** Finds the response frames in a byte stream without buffering their bodies. */
class ResponseFrames {
  readonly #onFrame: (correlationId: number, size: number) => void;
  readonly #head = Buffer.alloc(responseHeadBytes);
  #headBytes = 0;
  #left = 0;

  constructor(onFrame: (correlationId: number, size: number) => void) {
    this.#onFrame = onFrame;
  }

  push(chunk: Uint8Array): void {
    let at = 0;
    while (at < chunk.length) {
      if (this.#left > 0) {
        const skipped = Math.min(this.#left, chunk.length - at);
        this.#left -= skipped;
        at += skipped;
        continue;
      }
      const taken = chunk.subarray(at, at + responseHeadBytes - this.#headBytes);
      this.#head.set(taken, this.#headBytes);
      this.#headBytes += taken.length;
      at += taken.length;
      if (this.#headBytes < responseHeadBytes) return;
      this.#headBytes = 0;
      const size = this.#head.readInt32BE(0);
      // An invalid size is tolerated here, because the client reports malformed responses.
      this.#left = Math.max(0, size - (responseHeadBytes - lengthBytes));
      this.#onFrame(this.#head.readInt32BE(lengthBytes), size);
    }
  }
}
