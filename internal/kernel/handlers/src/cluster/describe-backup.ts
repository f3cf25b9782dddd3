import { describeBackup } from '@streambus/broker-api';
import { errorCode } from '@streambus/kafka';
import { type Authorizer, clusterResource } from '@streambus/security';
import type { Handler } from '@streambus/server';

/** The backup of this broker. */
export interface BackupState {
  readonly location: string;
  readonly lagMs: number;
  readonly failure: { readonly what: string; readonly error: Error; readonly sinceMs: number } | undefined;
  /** The location is not checked yet. */
  readonly isStarting: boolean;
}

/** Dependencies of {@link describeBackupHandler}. */
export interface DescribeBackupDependencies {
  /** Undefined without a backup. */
  readonly backup: () => BackupState | undefined;
  readonly authorizer: Authorizer;
}

const nothing = { location: null, lagMs: 0, problem: null, sinceMs: -1 };

/** Tells how the backup of this broker is doing. */
export function describeBackupHandler({
  backup,
  authorizer,
}: DescribeBackupDependencies): Handler<typeof describeBackup> {
  return {
    api: describeBackup,
    handle(_request, context) {
      if (!authorizer.allows(context, 'describe', 'cluster', clusterResource)) {
        return { ...nothing, errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED') };
      }
      const state = backup();
      if (state === undefined) return { ...nothing, errorCode: errorCode('NONE') };
      const { location, lagMs, failure, isStarting } = state;
      const unchecked = isStarting ? 'has not finished checking the location yet' : null;
      const problem = failure === undefined ? unchecked : `cannot ${failure.what}: ${failure.error.message}`;
      return {
        errorCode: errorCode('NONE'),
        location,
        lagMs: Math.round(lagMs),
        problem,
        sinceMs: failure?.sinceMs ?? -1,
      };
    },
  };
}
