import { errorCodes } from '@streambus/kafka';
import { holdFeature, metadataFeature } from '@streambus/metadata';
import { openAuthorizer } from '@streambus/security';
import { expect, it } from 'vitest';
import { updateFeaturesHandler } from './update-features.ts';

it.each([
  [false, 'it rises automatically'],
  [true, 'is held: run "streambus cluster upgrade finalize"'],
])('says what raises a feature level (held: %s)', async (isHeld, remedy) => {
  const featureLevels = new Map([[metadataFeature, 1]]);
  const supportedFeatures = isHeld ? [holdFeature({ brokers: new Map() as never, featureLevels })] : [];
  const state = { featureLevels, brokers: new Map([[1, { supportedFeatures }]]) };
  const handler = updateFeaturesHandler({ authorizer: openAuthorizer, store: { state } as never });
  const featureUpdates = [{ feature: 'share.version', maxVersionLevel: 1, upgradeType: 1 }];
  expect(await handler.handle({ featureUpdates } as never, { apiVersion: 1 } as never)).toMatchObject({
    errorCode: errorCodes.INVALID_UPDATE_VERSION,
    errorMessage: expect.stringContaining(remedy),
  });
});
