import { consumerProtocolSubscription, encodeMessage } from '@streambus/kafka';
import { describe, expect, it } from 'vitest';
import { CoreFixture, joinResponses, summary } from '../../test/core-fixture.ts';

/** The request of a static member that reads one topic. */
function reader(topic: string, protocolNames = ['range', 'sticky']) {
  const metadata = encodeMessage(consumerProtocolSubscription, 0, { topics: [topic] }, true);
  return { groupInstanceId: 'instance', protocols: protocolNames.map((name) => ({ name, metadata })) };
}

function subscribedTopics({ core }: CoreFixture): string[] {
  return core.read(({ groups }) => [...(groups.get('group')?.subscribedTopics ?? [])]);
}

describe('the successor of a static member', () => {
  it('brings its topics to a generation that survives, until its append fails', () => {
    const fixture = new CoreFixture();
    fixture.stableGroup(reader('orders'));
    const effects = fixture.join(reader('payments'));
    expect(subscribedTopics(fixture)).toEqual(['payments']);
    fixture.fail(effects);
    expect(subscribedTopics(fixture)).toEqual(['orders']);
  });

  it('leaves the subscribed topics as they are during the join phase that it starts', () => {
    const fixture = new CoreFixture();
    fixture.stableGroup(reader('orders'));
    // The reserved id keeps the join phase open.
    fixture.join();
    expect(summary(fixture.join(reader('payments', ['sticky'])))).toEqual(['rebalance: staticMemberReplaced']);
    expect(subscribedTopics(fixture)).toEqual(['orders']);
  });

  it('is fenced by its own successor, and the end of its append then changes nothing', () => {
    const fixture = new CoreFixture();
    fixture.stableGroup(reader('orders'));
    const first = fixture.join(reader('orders'));
    const second = fixture.join(reader('orders'));
    expect(summary(second)).toEqual(['JoinGroup FENCED_INSTANCE_ID', 'append 1']);
    expect(fixture.fail(first)).toEqual([]);
    expect(joinResponses(fixture.store(second))).toMatchObject([{ error: 'NONE', generationId: 1 }]);
  });
});
