import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { MissingPart } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

it('ends an idle reader when sendAll fails', async () => {
  const [{ name }, target, group] = [await real.filled(1), await real.topic(), unique('g')];
  const errorCode = errorCodes.TOPIC_AUTHORIZATION_FAILED;
  const { dial } = new Interceptor().on(apis.produce, (response) => ({
    ...response,
    responses: response.responses.map((each) => ({
      ...each,
      partitionResponses: each.partitionResponses.map((partition) => ({ ...partition, errorCode })),
    })),
  }));
  const cluster = real.connect({}, { dial });
  await expect(cluster.sendAll(target, cluster.read(name, { group }))).rejects.toThrow('TOPIC_AUTHORIZATION_FAILED');
  await expect.poll(async () => (await cluster.admin.group(group)).members).toEqual([]);
});

it('treats a revoked proxy that a handler throws as a failure', async () => {
  const [{ name, cluster }, deadLetterTopic] = [await real.filled(2), await real.topic()];
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  cluster.run(name, { group: unique('g'), deadLetterTopic, maxAttempts: 1, onError: () => {} }, () => {
    throw proxy;
  });
  await expect.poll(() => real.values(deadLetterTopic)).toEqual(['0', '1']);
});

it('warns that until does not end a group loop', async () => {
  const warnings = collectWarnings();
  const options = { group: unique('g'), until: 'end' };
  await real.connect().read('orders', options).close();
  expect(warnings).toEqual([expect.stringContaining('does not stop at the end')]);
});

it('reports a start offset beyond the end of a bounded read', async () => {
  const { name, cluster } = await real.filled(2);
  const options = { until: 'end', from: { 0: 99 } } as const;
  await expect(Array.fromAsync(cluster.read(name, options))).rejects.toThrow('offset 99 is beyond the end');
  const missing: MissingPart[] = [];
  await Array.fromAsync(cluster.read(name, { ...options, onMissing: (part) => void missing.push(part) }));
  expect(missing).toMatchObject([{ from: 2, to: 99 }]);
  expect(await Array.fromAsync(cluster.read(name, { until: 'end', from: { 0: 2 } }))).toEqual([]);
});

it('warns of a start offset for a partition that does not exist', async () => {
  const [{ name, cluster }, warnings] = [await real.filled(1), collectWarnings()];
  await Array.fromAsync(cluster.read(name, { until: 'end', from: { 5: 1 } }));
  expect(warnings).toEqual([expect.stringContaining('partition 5')]);
});
