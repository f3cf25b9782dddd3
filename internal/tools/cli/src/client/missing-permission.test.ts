import { createCa } from '@streambus/certificates';
import { expect, it } from 'vitest';
import { describeMissingPermission, userOf } from './missing-permission.ts';

it('names user, right and resource, and the command that grants it', () => {
  const permission = { operation: 'write', type: 'topic', name: 'orders' } as const;
  expect(describeMissingPermission('TOPIC_AUTHORIZATION_FAILED', 'bob', permission)).toBe(
    'TOPIC_AUTHORIZATION_FAILED: user bob has no "write" permission on topic orders; "streambus acls add bob --allow write --topic orders" grants it, unless a deny ACL matches',
  );
  const ofCluster = describeMissingPermission('CLUSTER_AUTHORIZATION_FAILED', "O'Hara & co", {
    operation: 'alter',
    type: 'cluster',
  });
  expect(ofCluster).toContain(
    `"alter" permission on the cluster; "streambus acls add 'O'\\''Hara & co' --allow alter --cluster"`,
  );
});

it('knows the user of SASL authentication, of a certificate, and of neither', () => {
  const { certificate } = createCa({
    name: 'billing',
    validity: { notBefore: new Date(0), notAfter: new Date(1) },
  });
  expect(userOf({ security: { credentials: { user: 'bob', password: 'x' } } })).toBe('bob');
  expect(userOf({ security: { credentials: { token: 'x' } } })).toBeUndefined();
  expect(userOf({ security: { tls: { cert: certificate } } })).toBe('CN=billing');
  expect(userOf({})).toBe('ANONYMOUS');
});

it('says that the topic of delayed records also needs a permission on the cluster', () => {
  const permission = { operation: 'read', type: 'topic', name: '__streambus_delays' } as const;
  expect(describeMissingPermission('TOPIC_AUTHORIZATION_FAILED', 'bob', permission)).toContain(
    'ClusterAction on the cluster',
  );
});
