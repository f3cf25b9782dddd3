import { pbkdf2Sync, randomBytes } from 'node:crypto';
import { apis } from '@streambus/kafka';
import { callBroker } from '../broker/kafka-call.ts';
import type { ClientAccess } from './contender.ts';

/** Rules for other users, as a cluster has them that many teams share. */
const otherRules = 1000;
const user = 'bench';
const password = 'bench-secret';
const scramSha512 = 2;
const iterations = 4096;
/** The numbers of Kafka's enums. */
const resourceTypes = { topic: 2, group: 3, cluster: 4 } as const;
const literal = 3;
const operations = { all: 2, read: 3, idempotentWrite: 12 } as const;
const allow = 3;

/**
 * Creates a user who may do with topics and groups what the benchmark needs, and ACLs for others.
 *
 * @param administration - host:port of a listener without logins, whose clients may do everything
 * @param bootstrap - addresses of listeners with TLS and PLAIN. Apache Kafka needs the user in its configuration
 * @param caPath - the certificate that signed those of the brokers
 */
export async function createSecuredClient(
  administration: string,
  bootstrap: string,
  caPath: string,
): Promise<ClientAccess> {
  const salt = randomBytes(16);
  const saltedPassword = pbkdf2Sync(password, salt, iterations, 64, 'sha512');
  const credential = { name: user, mechanism: scramSha512, iterations, salt, saltedPassword };
  const { results } = await callBroker(administration, apis.alterUserScramCredentials, 0, {
    deletions: [],
    upsertions: [credential],
  });
  requireSuccess(results);
  const rule = (type: keyof typeof resourceTypes, name: string, operation: keyof typeof operations, of = user) => ({
    resourceType: resourceTypes[type],
    resourceName: name,
    resourcePatternType: literal,
    principal: `User:${of}`,
    host: '*',
    operation: operations[operation],
    permissionType: allow,
  });
  const creations = [
    rule('topic', '*', 'all'),
    rule('group', '*', 'all'),
    rule('cluster', 'kafka-cluster', 'idempotentWrite'),
    ...Array.from({ length: otherRules }, (_, index) => rule('topic', `topic-${index}`, 'read', `user-${index}`)),
  ];
  requireSuccess((await callBroker(administration, apis.createAcls, 2, { creations })).results);
  const properties = {
    'security.protocol': 'sasl_ssl',
    'ssl.ca.location': caPath,
    // Apache Kafka 4 refuses the SCRAM messages of librdkafka 2.0.
    'sasl.mechanisms': 'PLAIN',
    'sasl.username': user,
    'sasl.password': password,
  };
  return {
    bootstrap,
    properties: Object.entries(properties)
      .map(([key, value]) => `${key}=${value}`)
      .join('\n'),
  };
}

function requireSuccess(
  results: readonly { readonly errorCode: number; readonly errorMessage: string | null }[],
): void {
  const failed = results.find(({ errorCode }) => errorCode !== 0);
  if (failed !== undefined) throw new Error(`error ${failed.errorCode}: ${failed.errorMessage}`);
}
