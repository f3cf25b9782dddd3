import { apis } from '@streambus/kafka';
import { type WireConnection, withWireConnection } from '../wire-connection.ts';

/** ACLs, users and quotas, each as a line. */
export interface SecurityContents {
  readonly accessRules: readonly string[];
  readonly users: readonly string[];
  readonly quotas: readonly string[];
}

const anyCode = 1;
const anyRule = {
  resourceTypeFilter: anyCode,
  resourceNameFilter: null,
  patternTypeFilter: anyCode,
  principalFilter: null,
  hostFilter: null,
  operation: anyCode,
  permissionType: anyCode,
};

/** Whether the broker has quotas, which came with ACLs and users. */
async function hasSecurity(connection: WireConnection): Promise<boolean> {
  const software = { clientSoftwareName: 'streambus', clientSoftwareVersion: '1' };
  const { apiKeys } = await connection.call(apis.apiVersions, 3, software);
  return apiKeys.some(({ apiKey }) => apiKey === apis.alterClientQuotas.key);
}

/** Reads them; undefined if there are none, as in the directories of earlier versions. */
export async function readSecurity(port: number): Promise<SecurityContents | undefined> {
  return withWireConnection(port, async (connection) => {
    if (!(await hasSecurity(connection))) return undefined;
    const { resources } = await connection.call(apis.describeAcls, 3, anyRule);
    const accessRules = resources.flatMap(({ resourceType, resourceName, patternType, acls }) =>
      acls.map(({ principal, host, operation, permissionType }) =>
        [resourceType, resourceName, patternType, principal, host, operation, permissionType].join(' '),
      ),
    );
    const { results } = await connection.call(apis.describeUserScramCredentials, 0, { users: null });
    const users = results.map(
      ({ user, credentialInfos }) =>
        `${user}: ${credentialInfos.map(({ mechanism, iterations }) => `${mechanism} ${iterations}`).join(', ')}`,
    );
    const { entries } = await connection.call(apis.describeClientQuotas, 1, { components: [], strict: false });
    const quotas = (entries ?? []).map(({ entity, values }) => JSON.stringify({ entity, values }));
    return accessRules.length + users.length + quotas.length === 0 ? undefined : { accessRules, users, quotas };
  });
}

/** Stores a few of each kind, if the version has them. */
export async function fillSecurity(port: number): Promise<void> {
  await withWireConnection(port, async (connection) => {
    if (!(await hasSecurity(connection))) return;
    const rule = { resourceType: 2, resourcePatternType: 3, host: '*', operation: 3, permissionType: 3 };
    const created = await connection.call(apis.createAcls, 3, {
      creations: [
        { ...rule, resourceName: 'plain', principal: 'User:alice' },
        { ...rule, resourceName: 'se', resourcePatternType: 4, principal: 'User:*', permissionType: 2 },
      ],
    });
    const altered = await connection.call(apis.alterUserScramCredentials, 0, {
      deletions: [],
      upsertions: ['alice', 'bob'].map((name, index) => ({
        name,
        mechanism: 1 + index,
        iterations: 4096,
        salt: Buffer.from('salt'),
        saltedPassword: Buffer.from(`the salted password of ${name}`),
      })),
    });
    const limited = await connection.call(apis.alterClientQuotas, 1, {
      entries: [
        {
          entity: [
            { entityType: 'user', entityName: 'alice' },
            { entityType: 'client-id', entityName: null },
          ],
          ops: [
            { key: 'producer_byte_rate', value: 1_000_000, remove: false },
            { key: 'request_percentage', value: 12.5, remove: false },
          ],
        },
      ],
      validateOnly: false,
    });
    const codes = [...created.results, ...altered.results, ...limited.entries].map(({ errorCode }) => errorCode);
    if (codes.some((code) => code !== 0)) throw new Error(`ACLs, users and quotas were refused: ${codes}`);
  });
}
