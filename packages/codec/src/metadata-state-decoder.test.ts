import { latestMetadataLevel } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { formatOfLevel } from './metadata-state-decoder.ts';

it('writes the latest level in a format that the version before refuses', () => {
  expect(formatOfLevel(latestMetadataLevel)).toBeGreaterThan(formatOfLevel(latestMetadataLevel - 1));
});
