import { type Channel, channel, type TracingChannel, tracingChannel } from 'node:diagnostics_channel';
import type { OutgoingRecord } from '../../records/outgoing-record.ts';

/** The context of the tracing channel `streambus:client:send`. Its `result` is the `SentRecord`. */
export interface SendEvent {
  readonly clientId: string;
  readonly topic: string;
  /** As the application passed it, before codecs. */
  readonly record: OutgoingRecord<unknown, unknown>;
}

/** The context of the tracing channel `streambus:client:sendAll`. Its `result` is the number of records. */
export interface SendAllEvent {
  readonly clientId: string;
  readonly topic: string;
}

/** A record that a handler is given. */
export interface ProcessedRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly headers: Readonly<Record<string, unknown>>;
  header(name: string): string | undefined;
}

/** One call of a handler. */
export interface HandlerCall {
  readonly group: string;
  readonly records: readonly ProcessedRecord[];
  /** Set if the records are jobs of a queue: the id of each. */
  readonly jobIds?: readonly string[];
  /** 1 for the first call with these records. */
  readonly attempt: number;
}

/** The context of the tracing channel `streambus:client:process`. */
export interface ProcessEvent extends HandlerCall {
  readonly clientId: string;
}

/** A message of the channel `streambus:client:request`, published when a request has its response or has failed. */
export interface RequestEvent {
  readonly clientId: string;
  /** The broker, as `HOST:PORT`. */
  readonly address: string;
  /** Such as `Produce`. */
  readonly api: string;
  readonly version: number;
  readonly durationMs: number;
  /** How long the broker has asked the client to wait, because of a quota. */
  readonly throttleTimeMs: number;
  /** Set if there was no response. */
  readonly error: Error | undefined;
}

/** A message of the channel `streambus:client:connection`. */
export interface ConnectionEvent {
  readonly clientId: string;
  /** The broker, as `HOST:PORT`. */
  readonly address: string;
  /** `opened` is published after TLS and authentication, and `failed` for a connection that did not get that far. */
  readonly state: 'opened' | 'closed' | 'failed';
  readonly error?: unknown;
}

export const sendChannel: TracingChannel<SendEvent, unknown> = tracingChannel('streambus:client:send');
export const sendAllChannel: TracingChannel<SendAllEvent, unknown> = tracingChannel('streambus:client:sendAll');
export const processChannel: TracingChannel<ProcessEvent, unknown> = tracingChannel('streambus:client:process');
export const requestChannel: Channel = channel('streambus:client:request');
export const connectionChannel: Channel = channel('streambus:client:connection');

/** Not all runtimes have `hasSubscribers` on a tracing channel. */
export function isObserved<Event extends object>(tracing: TracingChannel<Event, unknown>): boolean {
  const { start, end, asyncStart, asyncEnd, error } = tracing;
  return (
    start.hasSubscribers ||
    end.hasSubscribers ||
    asyncStart.hasSubscribers ||
    asyncEnd.hasSubscribers ||
    error.hasSubscribers
  );
}

/** Runs an operation, and publishes its start and its end if the channel has subscribers. */
export function traced<Event extends object, Result>(
  tracing: TracingChannel<Event, unknown>,
  event: Event,
  operation: () => Promise<Result>,
): Promise<Result> {
  return isObserved(tracing) ? tracing.tracePromise(operation, event) : operation();
}
