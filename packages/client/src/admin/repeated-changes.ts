/**
 * Deletions whose retry is refused because an earlier attempt has taken effect. That counts as a success only for a
 * group or user that was seen to exist, so that a misspelled name stays an error.
 */
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { describeGroup } from './operations/describe-groups.ts';
import { deleteGroup } from './operations/groups.ts';
import { kafkaErrorOf } from './operations/results.ts';
import type { AdminTransport } from './operations/transport.ts';
import { deleteUser, listUsers } from './operations/users.ts';
import { withRetries } from './with-retries.ts';

/** Deletes a group without members. @throws ClientError */
export function deleteGroupWithRetries(link: ClusterLink, group: string): Promise<void> {
  let existed: boolean | undefined;
  return withRetries(link, `delete the group ${group}`, async (transport) => {
    // Even a refused attempt may have deleted it: a coordinator that moves after its write returns NOT_COORDINATOR.
    const mayBeDeleted = existed === true;
    existed ??= await isKnownGroup(transport, group);
    await deleteGroup(transport, { group }).catch((thrown: unknown) => {
      if (!mayBeDeleted || kafkaErrorOf(thrown) !== 'GROUP_ID_NOT_FOUND') throw thrown;
    });
  });
}

async function isKnownGroup(transport: AdminTransport, group: string): Promise<boolean> {
  try {
    return (await describeGroup(transport, group)).state !== 'Dead';
  } catch (thrown) {
    // The deletion reports a refusal in its own terms.
    if (thrown instanceof ClientError && thrown.kafkaError !== undefined && !thrown.retriable) return false;
    throw thrown;
  }
}

/** Deletes all credentials of a user. @throws ClientError */
export function deleteUserWithRetries(link: ClusterLink, user: string): Promise<void> {
  let wasListed = false;
  return withRetries(link, `delete the user ${user}`, async (transport) => {
    // Each credential takes a request, so even an attempt that was refused may have deleted some.
    const mayBeDeleted = wasListed;
    const [listed = { user, credentials: [] }] = await listUsers(transport, [user]);
    wasListed ||= listed.credentials.length > 0;
    await deleteUser(transport, listed).catch((thrown: unknown) => {
      if (!mayBeDeleted || kafkaErrorOf(thrown) !== 'RESOURCE_NOT_FOUND') throw thrown;
    });
  });
}
