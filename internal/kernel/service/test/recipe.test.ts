import { readFileSync } from 'node:fs';
import { createTopic, errorName } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { census, describeCensus } from './census/service.ts';
import { startWith } from './start-with.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const sample = /^streambus_census_topics (\d+)$/m;

it.each(['service.ts', 'census.ts'])('the recipe shows %s as it is tested here', (name) => {
  expect(read('../../../../docs/internals/recipes/add-a-service.md')).toContain(read(`./census/${name}`));
});

it('starts at the first request, runs its task, and reports its metric', async () => {
  const { client, get } = await startWith([census]);
  expect(await get('/metrics')).not.toMatch(sample);
  expect(await client.call(describeCensus, 0, {})).toEqual({ errorCode: 0, topics: 0 });
  await createTopic(client, 'orders');
  await expect.poll(() => client.call(describeCensus, 0, {})).toEqual({ errorCode: 0, topics: 1 });
  expect(sample.exec(await get('/metrics'))?.[1]).toBe('1');
});

it('denies a client without the permission, and does not start for it', async () => {
  const { client, get } = await startWith([census], { authorizerClassName: 'StandardAuthorizer' });
  expect(errorName((await client.call(describeCensus, 0, {})).errorCode)).toBe('CLUSTER_AUTHORIZATION_FAILED');
  const metrics = await get('/metrics');
  expect(metrics).toContain('streambus_build_info');
  expect(metrics).not.toMatch(sample);
});
