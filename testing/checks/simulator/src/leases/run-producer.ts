import { type Cluster, connect } from '@streambus/client';
import { delay } from '@streambus/runtime';
import type { Stage } from './stage.ts';

const sendEveryMs = 400;
/** A request timeout, and attempts to connect whose timeouts double up to that. */
const reconnectMs = 30_000 + 2 * 35_000;

/** A producer sends over a slow link, which is also cut in half of the runs. @throws Error that says which rule is broken */
export async function runProducer(stage: Stage): Promise<void> {
  const { random } = stage;
  const process = stage.spawn('sender');
  let cluster: Cluster;
  const send = () => cluster.send('orders', { partition: 0, value: 'coffee' });
  const hasConnected = stage.start(process, () => {
    cluster = connect(stage.brokers.addresses, { logger: stage.loggerOf(process), timeoutMs: Infinity });
    return send();
  });
  await stage.expect('the first record is not written', 1000, hasConnected);

  const roundTripMs = 1500 + random.below(18_500);
  const count = 3 + random.below(120_000 / sendEveryMs);
  const heal = random.below(2) === 0 ? stage.cutOff(process) : undefined;
  stage.note(`round trips of ${roundTripMs} ms${heal ? ', cut off' : ''}`);
  stage.slowDown(process, roundTripMs);
  const writtenAtMs: number[] = [];
  const hasSent = stage.start(process, async () => {
    for (let left = count; left > 0; left--) {
      stage.start(process, () => send().then(() => writtenAtMs.push(stage.nowMs)));
      await delay(process.clock, sendEveryMs);
    }
  });
  await stage.pass(Number.POSITIVE_INFINITY, hasSent);
  heal?.();
  stage.note('the last record is sent');
  if (heal) await stage.expect('it has not reconnected', reconnectMs + 8 * roundTripMs, () => writtenAtMs.length > 0);
  // After a cut, the first round trip has ended with the first record.
  const leftMs = (heal ? 1 : 2) * roundTripMs + 100;
  await stage.expect('the backlog is not gone', leftMs, () => writtenAtMs.length === count);
  if (stage.brokers.partitions[0]?.end !== count + 1) throw new Error('a record is lost or repeated');
  await stage.expect(
    'it has not closed',
    1000,
    stage.start(process, () => cluster.close()),
  );
}
