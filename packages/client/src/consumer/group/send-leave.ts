import { reportIfProgrammingError } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { ClientError } from '../../support/errors/client-error.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';

/** Long enough for a coordinator failover. */
const leaveTimeoutMs = 2000;
/**
 * One attempt for the coordinator and one for a broker that may know its successor, so that a program whose cluster is
 * gone exits at once.
 */
const maxSilentAttempts = 2;

/**
 * Tells the coordinator that a member leaves. Otherwise the other members wait until its session ends. Never rejects.
 */
export async function sendLeave(
  link: ClusterLink,
  groupId: string,
  send: () => Promise<{ readonly errorCode: number }>,
): Promise<void> {
  const what = `leave the group ${groupId}`;
  let silentAttempts = 0;
  const attempt = async (): Promise<void> => {
    const { errorCode } = await send();
    if (errorCode !== 0) throw protocolError(`cannot ${what}`, errorCode);
  };
  const onRetry = (error: ClientError): void => {
    link.forgetCoordinator('group', groupId);
    if (error.kafkaError === undefined && ++silentAttempts >= maxSilentAttempts) throw error;
  };
  await link.retry(what, attempt, { timeoutMs: leaveTimeoutMs, onRetry }).catch((thrown) => {
    reportIfProgrammingError(thrown);
    link.ports.logger.debug(
      { err: thrown },
      'cannot leave the group; the coordinator removes this member when its session times out',
    );
  });
}
