import { apis } from '@streambus/kafka';
import { nodeClock } from '@streambus/runtime/node';
import type { Handler, RequestContext } from '@streambus/server';
import { describe, expect, it } from 'vitest';
import { RequestFaults } from './request-faults.ts';

const response = { throttleTimeMs: 0, errorCode: 0 };

/** A handler that responds on demand, and notes what happens. */
function setUp() {
  const events: string[] = [];
  const work = Promise.withResolvers<void>();
  const connection = new AbortController();
  const faults = new RequestFaults({
    clock: nodeClock,
    take: () => true,
    topicId: () => undefined,
    disconnect() {},
  });
  const handler = faults.wrap({
    api: apis.heartbeat,
    async handle() {
      events.push('begun');
      await work.promise;
      return response;
    },
  } as unknown as Handler);
  const send = async (): Promise<void> => {
    const context = { clientId: 'c', signal: connection.signal } as RequestContext;
    await handler.handle({} as never, context);
    events.push('responded');
  };
  return { events, work, connection, faults, send };
}

const turn = (): Promise<void> => new Promise((resolve) => nodeClock.nextTurn(resolve));

describe('a paused broker', () => {
  it('carries out what has arrived when it is resumed, also for a client that has disconnected', async () => {
    const { events, work, connection, faults, send } = setUp();
    faults.pause();
    const response = send();
    connection.abort();
    await turn();
    expect(events).toEqual([]);
    faults.resume();
    work.resolve();
    await response;
    expect(events).toEqual(['begun', 'responded']);
  });

  it('keeps the response to a request that has waited since before, such as one for new records', async () => {
    const { events, work, faults, send } = setUp();
    const response = send();
    faults.pause();
    work.resolve();
    await turn();
    expect(events).toEqual(['begun']);
    faults.resume();
    await response;
    expect(events).toEqual(['begun', 'responded']);
  });
});
