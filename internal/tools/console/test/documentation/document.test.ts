import { expect, it } from 'vitest';
import { documentApi } from './document.ts';

it('docs/reference/console-api.md is up to date (npm test -- --project @streambus/console -u updates it)', async () => {
  await expect(documentApi()).toMatchFileSnapshot('../../../../../docs/reference/console-api.md');
});
