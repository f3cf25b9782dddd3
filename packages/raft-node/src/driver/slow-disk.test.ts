import { describe, expect, it } from 'vitest';
import { changeEntry, message, startFollower } from '../../test/fixtures/scripted-node.ts';
import { entries, watch } from '../../test/fixtures/values.ts';

async function startStalled(applyBeforeStored = true) {
  const script = await startFollower({ applyBeforeStored });
  const resume = script.stepped.hold(/^(write|sync) \/raft\/log\//);
  await script.replicate(entries(2, 2, 2));
  return { script, resume, applied: () => script.node.status().applied };
}

describe('applyBeforeStored', () => {
  it.each([true, false])('%s: decides what is applied and reported, and never what is acknowledged', async (isOn) => {
    const { script, applied } = await startStalled(isOn);
    await script.tick();
    expect([applied(), script.take('heartbeatResponse').at(-1)?.index]).toEqual(isOn ? [2, 2] : [1, 0]);
    expect(script.take('appendResponse')).toEqual([]);
  });

  it.each([
    ['at a membership change', 0, [changeEntry(3, 2, { type: 'remove', id: 3 })]],
    ['at the limit', 0, entries(3, 4098, 2)],
    ['when it hangs', 50, entries(3, 3, 2)],
  ])('waits for the disk %s', async (_, ticks, later) => {
    const { script, resume, applied } = await startStalled();
    await script.tick(ticks);
    await script.replicate(later);
    expect(applied()).toBe(2);
    await resume();
    expect(applied()).toBe(2 + later.length);
  });

  it('takes the new entries of an append that begins below the commit index', async () => {
    const { script, applied } = await startStalled();
    await script.replicate(entries(3, 3, 2));
    await script.receive(2, 'append', { index: 2, logTerm: 2, entries: entries(3, 4, 2), commit: 4 });
    expect(applied()).toBe(4);
  });

  it('waits for a full disk', async () => {
    const script = await startFollower({ applyBeforeStored: true });
    script.stepped.fail(/^write/, 'DISK_FULL');
    await script.replicate(entries(2, 2, 2), 1);
    await script.replicate(entries(3, 3, 2));
    expect(script.node.status()).toMatchObject({ phase: 'full', commit: 3, applied: 1 });
  });

  it.each([false, true])('writes no snapshot ahead of the log (stopped: %s)', async (stops) => {
    const { script, resume } = await startStalled();
    const taken = watch(script.node.takeSnapshot());
    await script.tick();
    expect(await script.stepped.names()).not.toContain('snapshot');
    if (stops) void script.node.stop();
    await script.clock.settle();
    await resume();
    expect(taken).toMatchObject(stops ? { error: { code: 'RAFT_NODE_STOPPED' } } : { state: 'resolved' });
  });
});

describe('a disk that hangs', () => {
  it('is logged once', async () => {
    const { script } = await startStalled(false);
    await script.tick(15);
    expect(JSON.stringify(script.stepped.logger.lines).match(/the disk is slow or hangs/g)).toHaveLength(1);
  });

  it('collects a limited number of responses', async () => {
    const { script, resume } = await startStalled(false);
    const repeated = message('append', { from: 2, to: 1, term: 2, index: 2, logTerm: 2, commit: 2 });
    for (let count = 0; count < 1100; count++) await script.deliver('append', 2, repeated);
    await script.replicate(entries(3, 3, 2));
    await resume();
    const responses = script.take('appendResponse');
    expect([responses.length, responses.at(-1)?.index]).toEqual([1025, 3]);
  });

  it('delays no known peer, and collects no writes of marks', async () => {
    const script = await startFollower();
    const resume = script.stepped.hold(/^sync .*marks/);
    script.takeIntroductions();
    script.stepped.calls.length = 0;
    for (const marks of [['1:a'], ['1:a', '2:b'], ['1:a', '2:b', '3:c']]) {
      await script.deliver('introduction', 2, { type: 'introduce', storageId: 'storage 2', hasAccepted: true, marks });
      expect(script.takeIntroductions()).toMatchObject([{ type: 'accept' }]);
      await script.tick(15);
    }
    await resume();
    expect(script.stepped.calls.filter((call) => /^rename .*marks/.test(call))).toHaveLength(2);
    expect(script.takeIntroductions().at(-1)).toMatchObject({ marks: [expect.any(String)] });
  });

  it('gets one sync of log-end at a time', async () => {
    const script = await startFollower();
    script.stepped.hold(/^sync .*log-end/);
    script.stepped.calls.length = 0;
    for (const index of [2, 3]) {
      await script.replicate(entries(index, index, 2));
      await script.tick(11);
    }
    expect(script.stepped.calls.filter((call) => call === 'sync /raft/log-end')).toHaveLength(1);
  });
});
