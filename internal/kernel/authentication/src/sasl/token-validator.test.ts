import { generateKeyPairSync } from 'node:crypto';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  expectProgrammingErrors,
  type ManualClock,
  type RecordingLogger,
} from '@streambus/runtime/testing';
import type { CheckedToken } from '@streambus/security';
import { exportJWK, generateKeyPair, SignJWT } from 'jose';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createTokenCheck, type TokenConfig } from './token-validator.ts';

const issuer = 'https://login.example';

interface Signer {
  readonly publicKey: object;
  sign(claims: object): Promise<string>;
}

async function createSigner(kid: string): Promise<Signer> {
  const { privateKey, publicKey } = await generateKeyPair('ES256');
  return {
    publicKey: { ...(await exportJWK(publicKey)), kid, alg: 'ES256' },
    sign: (claims) => new SignJWT({ ...claims }).setProtectedHeader({ alg: 'ES256', kid }).sign(privateKey),
  };
}

/** An identity provider on loopback. */
interface Provider extends AsyncDisposable {
  readonly url: string;
  keys: readonly object[];
  status: number;
  requests: number;
}

async function startProvider(): Promise<Provider> {
  const server = createServer((_request, response) => {
    provider.requests++;
    response.writeHead(provider.status).end(JSON.stringify({ keys: provider.keys }));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const provider = {
    keys: [] as readonly object[],
    status: 200,
    requests: 0,
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/keys`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  return provider;
}

let clock: ManualClock;
let provider: Provider;
let signer: Signer;
let logger: RecordingLogger;
let stopping: AbortController;
beforeEach(async () => {
  clock = createManualClock();
  logger = createRecordingLogger();
  stopping = new AbortController();
  provider = await startProvider();
  signer = await createSigner('first');
  provider.keys = [signer.publicKey];
});
afterEach(() => provider[Symbol.asyncDispose]());

const seconds = (ms: number): number => Math.floor(ms / 1000);
const claims = () => ({
  iss: issuer,
  aud: 'streambus',
  sub: 'alice',
  iat: seconds(clock.wallTimeMs()),
  exp: seconds(clock.wallTimeMs()) + 300,
});

function start(config: Partial<TokenConfig> = {}, files = createMemoryDisk()) {
  const check = createTokenCheck(
    {
      saslOauthbearerJwksEndpointUrl: provider.url,
      saslOauthbearerJwksEndpointRefreshMs: 3_600_000,
      saslOauthbearerExpectedIssuer: issuer,
      saslOauthbearerExpectedAudience: 'other,streambus',
      saslOauthbearerClockSkewSeconds: 30,
      saslOauthbearerSubClaimName: 'sub',
      ...config,
    },
    { clock, files, logger, stopping: stopping.signal },
  );
  return async (token: string): Promise<string> => {
    const result = await check(token);
    return 'problem' in result ? result.problem : (result as CheckedToken).principal.name;
  };
}

describe('a token', () => {
  it('names its user, in the claim that is configured, and when it expires', async () => {
    expect(await start()(await signer.sign(claims()))).toBe('alice');
    const byMail = start({ saslOauthbearerSubClaimName: 'email' });
    expect(await byMail(await signer.sign({ ...claims(), email: 'a@example' }))).toBe('a@example');
  });

  it.each([
    ['of another issuer', { iss: 'https://else.example' }, /"iss"/],
    ['for another audience', { aud: 'billing' }, /"aud"/],
    ['that has expired', { exp: 1 }, /"exp"/],
    ['without an end', { exp: undefined }, /"exp"/],
    ['without a user', { sub: undefined }, /"sub"/],
    ['whose user is not a string', { sub: 7 }, /sub/],
  ])('%s is not accepted', async (_case, changes, problem) => {
    const token = await signer.sign({ ...claims(), ...changes });
    const response = await start()(token);
    expect(response).toMatch(problem);
    expect(response).not.toContain(token.split('.')[2]);
  });

  it('of another key, or without a signature, is not accepted', async () => {
    const forger = await createSigner('first');
    expect(await start()(await forger.sign(claims()))).toMatch(/signature/);
    const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
    expect(await start()(`${part({ alg: 'none' })}.${part(claims())}.`)).toMatch(/not accepted/);
  });

  it('may be a little older than the clocks allow', async () => {
    const token = await signer.sign(claims());
    const check = start();
    await clock.advance(320_000);
    expect(await check(token)).toBe('alice');
    await clock.advance(20_000);
    expect(await check(token)).toMatch(/"exp"/);
  });
});

describe('a TypeError', () => {
  it('of the broker is reported as a programming error', async () => {
    using expected = expectProgrammingErrors();
    const bug = new TypeError('a bug');
    const files = Object.assign(createMemoryDisk(), { open: () => Promise.reject(bug) });
    const check = start({ saslOauthbearerJwksEndpointUrl: 'file:///keys.json' }, files);
    expect(await check(await signer.sign(claims()))).toMatch(/not accepted/);
    expect(expected.errors).toEqual([bug]);
  });

  it('for an unusable key or URL is not', async () => {
    using expected = expectProgrammingErrors();
    const token = await signer.sign(claims());
    const withUser = start({ saslOauthbearerJwksEndpointUrl: provider.url.replace('//', '//user@') });
    expect(await withUser(token)).toMatch(/includes credentials/);
    const { publicKey } = generateKeyPairSync('rsa', { modulusLength: 1024 });
    provider.keys = [publicKey.export({ format: 'jwk' })];
    const header = Buffer.from('{"alg":"RS256"}').toString('base64url');
    expect(await start()(token.replace(/^[^.]*/, header))).toMatch(/2048 bits/);
    expect(expected.errors).toEqual([]);
  });
});

describe('the keys', () => {
  it('are read again for a token with a new one, but not for each', async () => {
    const check = start();
    expect(await check(await signer.sign(claims()))).toBe('alice');
    const next = await createSigner('second');
    provider.keys = [next.publicKey];
    expect(await check(await next.sign(claims()))).toMatch(/no applicable key/);
    await clock.advance(10_000);
    expect(await check(await next.sign(claims()))).toBe('alice');
    for (let attempt = 0; attempt < 3; attempt++) await check(await signer.sign(claims()));
    expect(provider.requests).toBe(2);
  });

  it('are refreshed without an authentication, again after a failure, and no longer after a stop', async () => {
    const check = start();
    expect(await check(await signer.sign(claims()))).toBe('alice');
    provider.status = 503;
    await clock.advance(3_600_000);
    await expect.poll(() => logger.lines).toMatchObject([{ level: 'warn', fields: { reason: 'the response is 503' } }]);
    provider.status = 200;
    provider.keys = [];
    await clock.advance(60_000);
    await expect.poll(() => provider.requests).toBe(3);
    const token = await signer.sign(claims());
    await expect.poll(() => check(token)).toMatch(/no applicable key/);
    stopping.abort();
    expect(clock.pendingTimers).toBe(0);
  });

  it('stay in use while the provider fails, and are missed where there are none', async () => {
    const check = start();
    provider.status = 503;
    expect(await check(await signer.sign(claims()))).toMatch(/cannot read the keys in http.*: the response is 503/);
    provider.status = 200;
    await clock.advance(1_000);
    expect(await check(await signer.sign(claims()))).toBe('alice');
    provider.status = 503;
    await clock.advance(3_600_000);
    expect(await check(await signer.sign(claims()))).toBe('alice');
  });
});
