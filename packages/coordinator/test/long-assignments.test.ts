import { describe, expect, it } from 'vitest';
import { ConsumerFixture, responsesOf } from './consumer/fixture.ts';
import { createShareFixture } from './share/fixture.ts';
import { StreamsFixture, shownTasks, responsesOf as streamsResponsesOf } from './streams/fixture.ts';

/** Each turn of the event loop looks at one partition or member, as in a group of thousands with the default. */
const options = { assignedPerTurn: 1 };
const joining = { memberEpoch: 0, topicPartitions: [], rebalanceTimeoutMs: 30_000, subscribedTopicNames: ['orders'] };

/** Lets time pass until a call gets its response; all records are durable at once. */
function nextResponse(fixture: ConsumerFixture | StreamsFixture) {
  for (;;) {
    fixture.nowMs = Math.max(fixture.nowMs, fixture.core.nextDeadlineMs);
    const effects = fixture.core.advance(fixture.moment);
    const responses = [...effects, ...fixture.store(effects)].filter(({ type }) => type === 'respond');
    if (responses.length > 0) return responses;
  }
}

function createConsumers(): ConsumerFixture {
  const consumers = new ConsumerFixture(options);
  consumers.topics.set('orders', 8);
  return consumers;
}

describe('a target assignment that takes several turns', () => {
  it('is in the response to the consumer that has asked for it', () => {
    const consumers = createConsumers();
    const effects = consumers.send({ memberId: 'a', ...joining });
    expect(responsesOf([...effects, ...consumers.store(effects)])).toEqual([]);
    const [response] = responsesOf(nextResponse(consumers));
    expect(response && consumers.shown(response)).toEqual([2, ['orders:0,1,2,3,4,5,6,7']]);
    expect(consumers.describe().groupState).toBe('Stable');
  });

  it('does not delay other members, which keep what they have', () => {
    const consumers = createConsumers();
    consumers.store(consumers.send({ memberId: 'a', ...joining }));
    nextResponse(consumers);
    consumers.nowMs += 5000;
    consumers.store(consumers.send({ memberId: 'b', ...joining }));
    expect(consumers.heartbeat('a', 2)).toMatchObject({ error: 'NONE', memberEpoch: 2, assignment: null });
    const [response] = responsesOf(nextResponse(consumers));
    // The first member has not given anything up yet.
    expect(response && consumers.shown(response)).toEqual([3, []]);
    expect(consumers.shown(consumers.heartbeat('a', 2))).toEqual([2, ['orders:0,1,2,3']]);
  });

  it('is computed again if a member was replaced meanwhile', () => {
    const consumers = createConsumers();
    consumers.store(consumers.send({ memberId: 'a', instanceId: 'one', ...joining }));
    consumers.heartbeat('a', -2, { instanceId: 'one' });
    consumers.store(consumers.send({ memberId: 'again', instanceId: 'one', ...joining }));
    nextResponse(consumers);
    consumers.advance(1000);
    consumers.send({ memberId: 'again', memberEpoch: 1, instanceId: 'one' });
    consumers.advance(1000);
    expect(consumers.describe().members[0]?.targetAssignment.topicPartitions).toHaveLength(1);
  });

  it('is not waited for when the coordinator moves', () => {
    const consumers = createConsumers();
    consumers.store(consumers.send({ memberId: 'a', ...joining }));
    const responses = responsesOf(consumers.core.end(consumers.moment));
    expect(responses).toMatchObject([{ error: 'NOT_COORDINATOR' }]);
  });

  it('is in the response to the streams client that has asked for it', () => {
    const streams = new StreamsFixture({}, options);
    streams.topics.set('orders', 4);
    const none = { activeTasks: [], standbyTasks: [], warmupTasks: [] };
    const { topology } = streams;
    streams.store(streams.send({ ...none, memberId: 'a', topology, processId: 'one', rebalanceTimeoutMs: 30_000 }));
    const [response] = streamsResponsesOf(nextResponse(streams));
    expect(shownTasks(response?.activeTasks)).toEqual(['0:0,1,2,3']);
    expect(response?.status).toEqual([]);
  });

  it('reaches the members of a share group', async () => {
    const shares = await createShareFixture({ options });
    const memberEpoch = await shares.joined('a', ['orders']);
    expect(await shares.shown('a', memberEpoch, ['orders'])).toEqual([memberEpoch, 'orders:0,1']);
  });
});
