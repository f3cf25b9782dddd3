import { ignoreKafkajsTimerWarning, lastRelease } from '@streambus-testing/harness';
import { beforeAll, it } from 'vitest';
import { expectRollingUpgrade } from './support/rolling-upgrade.ts';

beforeAll(ignoreKafkajsTimerWarning);

it(
  `brokers are upgraded from the last release, ${lastRelease}, and downgraded one at a time`,
  { timeout: 900_000 },
  (context) => expectRollingUpgrade(lastRelease, context),
);
