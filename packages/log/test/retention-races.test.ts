import type { Log } from '@streambus/log';
import { expect, it } from 'vitest';
import { Bench } from './support/journal-bench.ts';
import { appendFrames } from './support/test-log.ts';

const operations = {
  roll: (log: Log) => log.retain({ roll: true }),
  retention: (log: Log) => log.retain({ retentionBytes: 0 }),
  'large append'(log: Log) {
    appendFrames(log, 1, 3000);
    return log.flush();
  },
  'small append'(log: Log) {
    appendFrames(log, 1);
    return log.flush();
  },
};

it.each([
  ['roll', 'small append', 'acked'],
  ['roll', 'small append', 'os'],
  ['large append', 'retention', 'acked'],
  ['large append', 'retention', 'os'],
] as const)('no frame is lost if any step of a %s waits for a %s (%s)', async (first, second, kind) => {
  for (let step = 0; ; step++) {
    const bench = await new Bench().start();
    const log = await bench.open('a', { segmentBytes: 420, sync: { kind } });
    for (let frame = 0; frame < 10; frame++) {
      appendFrames(log, 1);
      await bench.clock.advance(1);
    }
    const held: (() => void)[] = [];
    let steps = 0;
    bench.onOperation = () => (steps++ === step ? new Promise((resolve) => held.push(resolve)) : undefined);
    const running = operations[first](log);
    await bench.clock.advance(1);
    if (held.length === 0) break;
    const both = Promise.all([running, operations[second](log)]);
    await bench.clock.advance(1);
    held[0]?.();
    await bench.clock.until(both);
    const kept = Array.from({ length: 11 - log.startOffset }, (_, index) => log.startOffset + index);
    bench.disk.crash('unsynced');
    const found = await bench.offsets(await (await bench.start()).open('a'));
    expect(
      found.filter((offset) => offset >= log.startOffset),
      `step ${step}`,
    ).toEqual(kept);
  }
});
