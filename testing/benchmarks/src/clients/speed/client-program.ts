/* One client in a process of its own, which stays warm between windows. */
import { serveCalls } from '@streambus-testing/harness';
import { type DrivenClient, openClient } from '../driven-client.ts';
import { produce, readOnce } from './loads.ts';

/** In this time, the calls in flight reach their limit. */
const leadMs = 300;
const client = Promise.withResolvers<DrivenClient>();

const functions = {
  open: async (name: string, bootstrap: string, topic: string) =>
    client.resolve(await openClient(name, [bootstrap], topic, true)),
  produce: async (recordBytes: number, durationMs: number) =>
    produce(await client.promise, recordBytes, leadMs, durationMs),
  consume: async (records: number, limitMs: number) => readOnce(await client.promise, records, limitMs),
};

export type ClientFunctions = typeof functions;

serveCalls(functions);
