import { skipMissing } from '@streambus-testing/harness';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import type { Site } from './site.ts';

/** Only ends what hangs. The first run also installs Debian. */
export const timeout = 1_800_000;

/** One site for the tests of a suite, which continue each other: after one has failed, the others fail at once. */
export function useSite(start: () => Promise<Site>): () => Site {
  let started: Promise<Site>;
  let site: Site | undefined;
  let failed: string | undefined;
  beforeAll(async () => {
    started = start();
    site = await started.catch(() => undefined);
  }, timeout);
  beforeEach(async (context) => {
    const running = await started.catch((thrown) => skipMissing(context, thrown));
    if (failed !== undefined) throw new Error(`an earlier test has failed: ${failed}`);
    context.onTestFailed(async () => {
      failed = context.task.name;
      console.error(await running.describeLogs());
    });
  });
  afterAll(() => site?.[Symbol.asyncDispose]());
  return () => {
    if (site === undefined) throw new Error('the site has not started');
    return site;
  };
}
