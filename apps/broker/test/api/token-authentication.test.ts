import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Admin } from '@platformatic/kafka';
import { apis } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { makeBrokerConfig } from '@streambus/settings';
import { connectClient, given, type ProtocolClient, useDirectory } from '@streambus-testing/broker';
import { exportJWK, generateKeyPair, SignJWT } from 'jose';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type RunningBroker, runBroker } from '../../src/broker/start.ts';

const directory = useDirectory();
let broker: RunningBroker | undefined;
const identityProvider = await generateKeyPair('RS256');

beforeAll(async () => {
  const adminPasswordFile = join(directory, 'password');
  await writeFile(adminPasswordFile, 'secret', { mode: 0o600 });
  const delegationTokenSecretKeyFile = join(directory, 'token-key');
  await writeFile(delegationTokenSecretKeyFile, 'only the brokers know it', { mode: 0o600 });
  const keys = [{ ...(await exportJWK(identityProvider.publicKey)), kid: 'key' }];
  await writeFile(join(directory, 'keys.json'), JSON.stringify({ keys }));
  const config = makeBrokerConfig({
    storage: 'memory',
    adminListen: undefined,
    connectionFailedAuthenticationDelayMs: 1,
    listeners: [{ name: 'SASL_PLAINTEXT', host: '127.0.0.1', port: 0 }],
    saslEnabledMechanisms: ['PLAIN', 'SCRAM-SHA-256', 'OAUTHBEARER'],
    adminUser: 'admin',
    adminPasswordFile,
    delegationTokenSecretKeyFile,
    saslOauthbearerJwksEndpointUrl: `file://${directory}/keys.json`,
    saslOauthbearerExpectedIssuer: 'https://login.example',
    saslOauthbearerExpectedAudience: 'streambus',
  });
  broker = await runBroker(config, { logger: silentLogger });
});
afterAll(async () => {
  await broker?.close();
});

async function shakeHands(mechanism: string): Promise<ProtocolClient> {
  const client = await connectClient(given(broker).bootstrap);
  await client.call(apis.saslHandshake, 1, { mechanism });
  return client;
}

/** As Kafka's Java client authenticates with a delegation token (KIP-48). */
async function authenticateWithToken(client: ProtocolClient, tokenId: string, secret: Uint8Array) {
  const hmac = (key: Uint8Array, text: string): Buffer => createHmac('sha256', key).update(text).digest();
  const first = `n=${tokenId},r=abc,tokenauth=true`;
  const challenge = await client.call(apis.saslAuthenticate, 2, { authBytes: Buffer.from(`n,,${first}`) });
  if (challenge.errorCode !== 0) return challenge;
  const serverFirst = Buffer.from(challenge.authBytes).toString();
  const [, nonce = '', salt = '', iterations] = /^r=(.*),s=(.*),i=(.*)$/.exec(serverFirst) ?? [];
  const password = Buffer.from(secret).toString('base64');
  const salted = pbkdf2Sync(password, Buffer.from(salt, 'base64'), Number(iterations), 32, 'sha256');
  const clientKey = hmac(salted, 'Client Key');
  const last = `c=biws,r=${nonce}`;
  const signature = hmac(createHash('sha256').update(clientKey).digest(), `${first},${serverFirst},${last}`);
  const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (signature[index] ?? 0))).toString('base64');
  return client.call(apis.saslAuthenticate, 2, { authBytes: Buffer.from(`${last},p=${proof}`) });
}

it('lets clients authenticate with a delegation token until it expires, and not make others with it', async () => {
  await using admin = await shakeHands('PLAIN');
  await admin.call(apis.saslAuthenticate, 2, { authBytes: Buffer.from('\0admin\0secret') });
  const wanted = { renewers: [], maxLifetimeMs: 60_000 };
  const { tokenId, hmac } = await admin.call(apis.createDelegationToken, 3, wanted);

  await using client = await shakeHands('SCRAM-SHA-256');
  const session = await authenticateWithToken(client, tokenId, hmac);
  expect(session.errorCode).toBe(0);
  expect(session.sessionLifetimeMs).toBeGreaterThan(0);
  expect(session.sessionLifetimeMs).toBeLessThanOrEqual(60_000);
  expect((await client.call(apis.createDelegationToken, 3, wanted)).errorCode).toBe(64);

  await using thief = await shakeHands('SCRAM-SHA-256');
  expect((await authenticateWithToken(thief, tokenId, hmac.subarray(1))).errorCode).toBe(58);
  await admin.call(apis.expireDelegationToken, 2, { hmac, expiryTimePeriodMs: -1 });
  await using late = await shakeHands('SCRAM-SHA-256');
  expect((await authenticateWithToken(late, tokenId, hmac)).errorCode).toBe(58);
});

it('lets clients authenticate with the token of an identity provider', async () => {
  const sign = (audience: string): Promise<string> =>
    new SignJWT({ sub: 'admin' })
      .setProtectedHeader({ alg: 'RS256', kid: 'key' })
      .setIssuer('https://login.example')
      .setAudience(audience)
      .setIssuedAt()
      .setExpirationTime('5m')
      .sign(identityProvider.privateKey);
  const listTopics = async (token: string): Promise<readonly string[]> => {
    const admin = new Admin({
      clientId: 'tokens',
      bootstrapBrokers: [given(broker).bootstrap],
      retries: 0,
      sasl: { mechanism: 'OAUTHBEARER', token },
    });
    try {
      return await admin.listTopics();
    } finally {
      await admin.close();
    }
  };
  expect(await listTopics(await sign('streambus'))).toEqual([]);
  await expect(listTopics(await sign('another'))).rejects.toThrow();
});
