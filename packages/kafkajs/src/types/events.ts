/** An event emitted by a producer, consumer or admin. */
export interface InstrumentationEvent<T> {
  /** A sequence number that increases with each event. */
  id: string;
  type: string;
  /** Unix time in milliseconds. */
  timestamp: number;
  payload: T;
}

/** Removes a listener. */
export type RemoveInstrumentationEventListener<_T> = () => void;

export type ConnectEvent = InstrumentationEvent<null>;
export type DisconnectEvent = InstrumentationEvent<null>;

interface SentRequest {
  apiKey: number;
  apiName: string;
  apiVersion: number;
  /** `HOST:PORT`. */
  broker: string;
  clientId: string;
  correlationId: number;
  createdAt: number;
  /** How long it waited to be sent, in milliseconds. */
  pendingDuration: number;
  sentAt: number;
}

/** Emitted when a response arrives. `duration` is in milliseconds, and `size` is the response size in bytes. */
export type RequestEvent = InstrumentationEvent<SentRequest & { duration: number; size: number }>;
/** Emitted when a request times out. */
export type RequestTimeoutEvent = InstrumentationEvent<SentRequest>;
/** Emitted when the number of in-flight requests to a broker changes. */
export type RequestQueueSizeEvent = InstrumentationEvent<{ broker: string; clientId: string; queueSize: number }>;

/** One overload of `on`. */
export type Listen<Name extends string, Event> = (
  eventName: Name,
  listener: (event: Event) => void,
) => RemoveInstrumentationEventListener<Name>;

// biome-ignore lint/suspicious/noExplicitAny: the event is one of several.
export type AnyEvent = InstrumentationEvent<any>;
