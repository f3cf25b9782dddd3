import type { SaslExchange } from '@streambus/security';
import { misuse, reasons } from '../src/misuse.ts';

const principal = { type: 'User', name: 'alice' };
const mechanism = 'SCRAM-SHA-256';
const salt = Buffer.alloc(16);
const credential = { salt, iterations: 4096, storedKey: Buffer.alloc(32), serverKey: Buffer.alloc(32) };
const plain = Buffer.from('\0alice\0secret');
const bearer = Buffer.from('n,,\x01auth=Bearer token\x01\x01');
const scram = Buffer.from('n,,n=alice,r=nonce');
const step = (message: Uint8Array) => (exchange: SaslExchange) => exchange.step(message);

await misuse('@streambus/security', {
  examples: {
    createAuthorizer: () => [{ rules: () => [], superUsers: new Set(), allowsWithoutRule: false }],
    createPlainExchange: { args: () => [async () => principal], use: step(plain) },
    createOAuthBearerExchange: { args: () => [async () => ({ principal, expiresMs: 1 })], use: step(bearer) },
    createScramExchange: {
      args: () => [{ mechanism, nonce: 'nonce', findUser: () => ({ credential, principal }) }],
      use: step(scram),
    },
    'createPlainExchange().step': () => [plain],
    'createOAuthBearerExchange().step': () => [bearer],
    'createScramExchange().step': () => [scram],
    exchangeClientMessages: () => ['OAUTHBEARER', { token: 'token' }, 'nonce', async () => new Uint8Array()],
    saltPassword: () => ['secret', { mechanism, salt, iterations: 1 }],
    scramKeys: () => [mechanism, salt],
    scramHash: () => [mechanism],
    parseSubnet: () => ['10.0.0.0/8'],
    parsePrincipal: () => ['User:alice'],
    parsePrincipalMapping: () => ['DEFAULT'],
    ClientQuotas: () => [],
  },
  documented: {
    'Node encodes it as UTF-8': ['saltPassword(options.salt: a string)'],
  },
  exempt: {
    [reasons.pure]: `parseSubnet() formatPrincipal parsePrincipalMapping() principalMappingProblem canonicalAddress
      entityProblem quotaNameProblem quotaValueProblem openAuthorizer`,
    [reasons.brokerPart]: 'createAuthorizer() ClientQuotas()',
  },
});
