import type { RunningCluster, TestBroker } from 'streambus/testing';
import { brokenConnection } from './broken-connection.ts';
import { earlyCommit } from './early-commit.ts';
import { endlessWait } from './endless-wait.ts';
import type { RunnableExample } from './example.ts';
import { lostAwait } from './lost-await.ts';
import { movedLeader } from './moved-leader.ts';
import { repeatedSend } from './repeated-send.ts';
import { singleCopy } from './single-copy.ts';
import { skippedOrders } from './skipped-orders.ts';
import { slowHandler } from './slow-handler.ts';
import { timedOutSend } from './timed-out-send.ts';

/** The examples that need one broker. */
export const examplesWithBroker: readonly RunnableExample<TestBroker>[] = [
  ...[lostAwait, repeatedSend, timedOutSend, earlyCommit, slowHandler, brokenConnection, endlessWait, skippedOrders],
];

/** The examples that need three. */
export const examplesWithCluster: readonly RunnableExample<RunningCluster>[] = [movedLeader, singleCopy];
