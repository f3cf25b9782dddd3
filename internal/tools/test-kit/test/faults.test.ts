import { apis, errorCodes } from '@streambus/kafka';
import { randomUuid } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import {
  connectClient,
  errorName,
  fetchFrom,
  fresh,
  given,
  type ProtocolClient,
  produce,
  produceValues,
  valuesFrom,
} from '@streambus-testing/broker';
import { startBroker, type TestBroker, type TestTopic } from 'streambus/testing';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';

let broker: TestBroker;
let client: ProtocolClient;
let topic: TestTopic;

beforeAll(async () => {
  broker = await startBroker({ config: { offsetsTopicNumPartitions: 3 } });
});
afterAll(() => broker?.close());
beforeEach(async () => {
  client = await connectClient(broker.bootstrap);
  topic = await broker.topic();
});
afterEach(async () => {
  await broker.clearFaults();
  await client[Symbol.asyncDispose]();
});

const send = async (value: string): Promise<string> =>
  errorName((await produce(client, { topic: topic.name }, [{ value }])).errorCode);
const values = async (): Promise<readonly (string | null)[]> => (await topic.records()).map(({ value }) => value);

/** An open connection would respond to the request, so this fails at once, and not by the test's timeout. */
async function expectClosed(): Promise<void> {
  await expect(client.call(apis.metadata, 9, { topics: [] })).rejects.toThrow();
  await client.ended;
}

/** Chooses the coordinator of a group. */
const coordinate = (groupId: string): Promise<unknown> =>
  vi.waitFor(
    async () => {
      const { coordinators } = await client.call(apis.findCoordinator, 4, { keyType: 0, coordinatorKeys: [groupId] });
      expect(coordinators).toMatchObject([{ errorCode: 0 }]);
    },
    { timeout: 20_000, interval: 20 },
  );

/** Runs calls one after the other. */
async function each<T>(calls: readonly (() => Promise<T>)[]): Promise<readonly T[]> {
  const results: T[] = [];
  for (const call of calls) results.push(await call());
  return results;
}

describe('failRequests', () => {
  it('fails the next requests with the error, without carrying them out', async () => {
    const fault = await broker.failRequests('Produce', 'NOT_LEADER_OR_FOLLOWER', { times: 2 });
    expect(await each(['a', 'b', 'c'].map((value) => () => send(value)))).toEqual([
      ...['NOT_LEADER_OR_FOLLOWER', 'NOT_LEADER_OR_FOLLOWER', 'NONE'],
    ]);
    await fault.done;
    expect([fault.count, await values()]).toEqual([2, ['c']]);
  });

  it('carries them out nevertheless if it is asked to', async () => {
    await broker.failRequests('Produce', 'REQUEST_TIMED_OUT', { isCarriedOut: true });
    expect(await each([() => send('a'), () => send('a')])).toEqual(['REQUEST_TIMED_OUT', 'NONE']);
    expect(await values()).toEqual(['a', 'a']);
  });

  it('affects one client, topic or group alone', async () => {
    await broker.failRequests('Produce', 'MESSAGE_TOO_LARGE', { clientId: 'another' });
    await broker.failRequests('Produce', 'MESSAGE_TOO_LARGE', { topic: fresh('another') });
    expect(await send('a')).toBe('NONE');
    await broker.failRequests('Produce', 'MESSAGE_TOO_LARGE', { clientId: 'protocol-test', topic: topic.name });
    expect(await send('a')).toBe('MESSAGE_TOO_LARGE');
    await coordinate('shipping');
    await broker.failRequests('Heartbeat', 'REBALANCE_IN_PROGRESS', { groupId: 'billing' });
    const heartbeat = async (groupId: string): Promise<string> => {
      const { errorCode } = await client.call(apis.heartbeat, 4, { groupId, generationId: 1, memberId: 'm' });
      return errorName(errorCode);
    };
    expect(await each([() => heartbeat('shipping'), () => heartbeat('billing')])).toEqual([
      ...['UNKNOWN_MEMBER_ID', 'REBALANCE_IN_PROGRESS'],
    ]);
  });

  it('finds a topic under its id', async () => {
    const { topics } = await client.call(apis.metadata, 12, { topics: [{ name: topic.name }] });
    await broker.failRequests('Produce', 'MESSAGE_TOO_LARGE', { topic: topic.name });
    const partitionData = [{ index: 0, records: null }];
    const { responses } = await client.call(apis.produce, 13, {
      acks: 1,
      timeoutMs: 1000,
      topicData: [{ topicId: given(topics[0]).topicId, partitionData }],
    });
    expect(responses[0]?.partitionResponses[0]?.errorCode).toBe(errorCodes.MESSAGE_TOO_LARGE);
  });

  it('closes the connection of a producer that wants no responses', async () => {
    await broker.failRequests('Produce', 'NOT_LEADER_OR_FOLLOWER');
    client.tell(apis.produce, 9, {
      acks: 0,
      timeoutMs: 1000,
      topicData: [{ name: topic.name, partitionData: [{ index: 0, records: null }] }],
    });
    await expectClosed();
  });

  it('keeps the brokers in Metadata', async () => {
    await broker.failRequests('Metadata', 'LEADER_NOT_AVAILABLE');
    const ask = (): ReturnType<typeof client.call<typeof apis.metadata>> =>
      client.call(apis.metadata, 9, { topics: [{ name: topic.name }] });
    // A client that connects asks for no topic.
    expect((await client.call(apis.metadata, 9, { topics: [] })).brokers).toHaveLength(1);
    const failed = await ask();
    expect([failed.brokers.length, failed.topics[0]?.errorCode]).toEqual([1, errorCodes.LEADER_NOT_AVAILABLE]);
    expect((await ask()).topics[0]?.errorCode).toBe(0);
  });

  it('fails a fetch for its partitions, and lets a session name them first', async () => {
    await produceValues(client, topic.name, ['a']);
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }];
    const session = { maxWaitMs: 0, minBytes: 1 };
    const topics = [{ topic: topic.name, partitions }];
    const { sessionId } = await client.call(apis.fetch, 11, { ...session, sessionEpoch: 0, topics });
    await broker.failRequests('Fetch', 'NOT_LEADER_OR_FOLLOWER', { topic: topic.name });
    const next = await client.call(apis.fetch, 11, { ...session, sessionId, sessionEpoch: 1, topics: [] });
    expect(errorName(next.errorCode)).toBe('FETCH_SESSION_ID_NOT_FOUND');
    const failed = await client.call(apis.fetch, 11, { ...session, sessionEpoch: 0, topics });
    expect(failed.errorCode).toBe(0);
    expect(failed.responses[0]?.partitions[0]?.errorCode).toBe(errorCodes.NOT_LEADER_OR_FOLLOWER);
    expect(await valuesFrom(client, topic.name)).toEqual(['a']);
  });

  it('lasts until it is cleared', async () => {
    const fault = await broker.failRequests('Produce', 'MESSAGE_TOO_LARGE', { times: Number.POSITIVE_INFINITY });
    expect(await each(['a', 'b'].map((value) => () => send(value)))).toEqual([
      'MESSAGE_TOO_LARGE',
      'MESSAGE_TOO_LARGE',
    ]);
    await fault.clear();
    await fault.done;
    expect(await send('c')).toBe('NONE');
  });
});

describe('slow and lost responses', () => {
  it('delays the response to a request that has taken effect', async () => {
    const fault = await broker.delayResponses('Produce', 60_000);
    let outcome = '';
    const sending = send('a').then((result) => {
      outcome = result;
    });
    await topic.records({ atLeast: 1 });
    expect(outcome).toBe('');
    await fault.clear();
    await sending;
    expect(outcome).toBe('NONE');
  });

  it('delays an error too', async () => {
    const slow = await broker.delayResponses('Produce', 60_000);
    const failing = await broker.failRequests('Produce', 'MESSAGE_TOO_LARGE');
    let outcome = '';
    const sending = send('a').then((result) => {
      outcome = result;
    });
    await failing.done;
    // Longer than a response on its way would take.
    for (let reads = 0; reads < 20; reads++) expect(await values()).toEqual([]);
    expect(outcome).toBe('');
    await slow.clear();
    await sending;
    expect(outcome).toBe('MESSAGE_TOO_LARGE');
  });

  it('keeps the order of requests whose responses are late', async () => {
    await broker.delayResponses('Produce', 20);
    await Promise.all(['a', 'b', 'c'].map(send));
    expect(await values()).toEqual(['a', 'b', 'c']);
  });

  it('closes the connection in place of a response', async () => {
    await broker.loseResponses('Produce');
    await expect(send('a')).rejects.toThrow('closed');
    expect(await values()).toEqual(['a']);
  });

  it('closes all connections', async () => {
    await broker.disconnectClients();
    await expectClosed();
  });

  it('sends no responses while it is paused', async () => {
    await broker.pause();
    const sending = send('a');
    const sendingMore = connectClient(broker.bootstrap).then(async (other) => {
      await using own = other;
      return await fetchFrom(own, { topic: topic.name, offset: 0 });
    });
    expect(await values()).toEqual([]);
    await broker.resume();
    expect(await sending).toBe('NONE');
    expect((await sendingMore).errorCode).toBe(0);
  });

  it('closes in spite of them', async () => {
    const other = await startBroker();
    const { name } = await other.topic();
    await using otherClient = await connectClient(other.bootstrap);
    const fault = await other.delayResponses('Produce', 600_000);
    const sending = produce(otherClient, { topic: name }, [{ value: 'a' }]);
    await fault.done;
    await other.pause();
    await other.close();
    expect((await sending).errorCode).toBe(0);
  });
});

describe('what time does', () => {
  it('removes records that retention would remove then', async () => {
    await using short = await broker.topic({ settings: { 'retention.ms': 60_000 } });
    await short.send('old');
    await broker.applyRetention(50_000);
    expect(await short.records()).toHaveLength(1);
    await broker.applyRetention(70_000);
    expect(await short.records()).toEqual([]);
    await short.send('new');
    expect(await short.records()).toMatchObject([{ offset: 1, value: 'new' }]);
  });

  it('expires the session of a member', async () => {
    const groupId = fresh('group');
    await coordinate(groupId);
    const join = { groupId, sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, protocolType: 'consumer' };
    const protocols = [{ name: 'range', metadata: new Uint8Array() }];
    const { memberId } = await client.call(apis.joinGroup, 5, { ...join, memberId: '', protocols });
    const { generationId } = await client.call(apis.joinGroup, 5, { ...join, memberId, protocols });
    await broker.expireSession(groupId, { clientId: 'protocol-test' });
    const { errorCode } = await client.call(apis.heartbeat, 4, { groupId, generationId, memberId });
    expect(errorName(errorCode)).toBe('UNKNOWN_MEMBER_ID');
  });

  it.each([
    ['consumer', apis.consumerGroupHeartbeat],
    ['share', apis.shareGroupHeartbeat],
  ] as const)('expires the session of a member of a %s group', async (_type, api) => {
    const groupId = fresh('group');
    await coordinate(groupId);
    const memberId = randomUuid(nodeRandom);
    const member = { groupId, memberId, rebalanceTimeoutMs: 60_000, subscribedTopicNames: [topic.name] };
    const beat = async (memberEpoch: number): Promise<readonly [string, number]> => {
      // Share groups have no such field.
      const owned = { topicPartitions: memberEpoch === 0 ? [] : null };
      const response = await client.call(api, 1, { ...member, ...owned, memberEpoch });
      return [errorName(response.errorCode), response.memberEpoch];
    };
    const [, epoch] = await vi.waitFor(
      async () => {
        const joined = await beat(0);
        expect(joined[0]).toBe('NONE');
        return joined;
      },
      { timeout: 20_000, interval: 20 },
    );
    await broker.expireSession(groupId);
    expect((await beat(epoch))[0]).toBe('UNKNOWN_MEMBER_ID');
  });

  it('says that a group has no such member', async () => {
    await expect(broker.expireSession('nobody', { clientId: 'x', timeoutMs: 1 })).rejects.toThrow(
      'the group nobody has no member with the client id x after 1 ms',
    );
  });
});

describe('what there is not is refused', () => {
  const call = (name: string, ...parameters: readonly unknown[]): Promise<unknown> =>
    (Reflect.get(broker, name) as (...all: readonly unknown[]) => Promise<unknown>).apply(broker, [...parameters]);

  it.each<[string, readonly unknown[], RegExp]>([
    ['failRequests', ['Prodce', 'NONE'], /there is no error "NONE"/],
    ['failRequests', ['Prodce', 'MESSAGE_TOO_LARGE'], /no API "Prodce"; did you mean Produce\?\nallowed: .*Fetch, /],
    ['failRequests', ['Produce', 'TOO_LARGE'], /no error "TOO_LARGE".*\nallowed: .*MESSAGE_TOO_LARGE, /],
    [
      'failRequests',
      ['Produce', 'MESSAGE_TOO_LARGE', { time: 3 }],
      /failRequests has no option time; did you mean times/,
    ],
    [
      'loseResponses',
      ['Produce', { times: 0 }],
      /times of loseResponses is 0; it must be an integer of at least 1, or Infinity/,
    ],
    ['loseResponses', ['Produce', { groupId: 'a' }], /Produce names no group, such as "a"; those that do: .*Heartbeat/],
    ['delayResponses', ['Produce', -1], /delayMs of delayResponses is -1; it must be a number of milliseconds/],
    ['applyRetention', ['1 day'], /afterMs of applyRetention is "1 day"/],
    ['topic', [{ partition: 3 }], /topic has no option partition; did you mean partitions/],
    ['topic', [{ partitions: 0 }], /partitions of topic is 0; it must be an integer of at least 1/],
    ['topic', [{ settings: { 'retention.m': 1 } }], /retention\.m/],
  ])('%s(%j)', async (name, parameters, message) => {
    await expect(call(name, ...parameters)).rejects.toThrow(message);
  });
});
