import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { corruptBatchError } from '../../support/errors/corrupt-batch.ts';
import { ErrorReports } from './error-reports.ts';
import { ShareError } from './share-error.ts';

it('reports a corrupt batch at once, unlike a failure that a failover ends', () => {
  const reported: ShareError[] = [];
  const reports = new ErrorReports({ clock: createManualClock(), logger: silentLogger }, (error) =>
    reported.push(error),
  );
  reports.reached();
  const cause = corruptBatchError({ topic: 'mails', partition: 0 }, 7);
  const corrupt = new ShareError('SHARE_BROKER_FAILED', cause.message, { cause });
  for (const error of [new ShareError('SHARE_UNREACHABLE', 'no leader'), corrupt, corrupt]) reports.failed(error);
  expect(reported).toEqual([corrupt]);
});
