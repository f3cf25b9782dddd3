import { apis, errorCode } from '@streambus/kafka';
import type { Handler } from '@streambus/server';
import { loadLater } from '../responses/load-later.ts';
import type { BrokerServices } from '../services/services.ts';

const noAuthentication = 'this listener does not use authentication: connect without SASL';

/** Handlers of the APIs for ACLs, credentials, delegation tokens and authentication. */
export function securityHandlers(services: BrokerServices): readonly Handler[] {
  const rules = (): Promise<typeof import('./acls.ts')> => import('./acls.ts');
  const tokens = (): Promise<typeof import('./delegation-tokens.ts')> => import('./delegation-tokens.ts');
  const credentials = (): Promise<typeof import('./scram-credentials.ts')> => import('./scram-credentials.ts');
  return [
    loadLater(apis.describeAcls, async () => (await rules()).describeAclsHandler(services)),
    loadLater(apis.createAcls, async () => (await rules()).createAclsHandler(services)),
    loadLater(apis.deleteAcls, async () => (await rules()).deleteAclsHandler(services)),
    loadLater(apis.createDelegationToken, async () => (await tokens()).createDelegationTokenHandler(services)),
    loadLater(apis.renewDelegationToken, async () => (await tokens()).renewDelegationTokenHandler(services)),
    loadLater(apis.expireDelegationToken, async () => (await tokens()).expireDelegationTokenHandler(services)),
    loadLater(apis.describeDelegationToken, async () => (await tokens()).describeDelegationTokenHandler(services)),
    loadLater(apis.describeUserScramCredentials, async () =>
      (await credentials()).describeUserScramCredentialsHandler(services),
    ),
    loadLater(apis.alterUserScramCredentials, async () =>
      (await credentials()).alterUserScramCredentialsHandler(services),
    ),
    saslHandshakeHandler,
    saslAuthenticateHandler,
  ] as unknown as readonly Handler[];
}

/** Handles SaslHandshake on listeners without SASL. On SASL listeners, the server handles it itself. */
const saslHandshakeHandler: Handler<typeof apis.saslHandshake> = {
  api: apis.saslHandshake,
  handle: () => ({ errorCode: errorCode('ILLEGAL_SASL_STATE'), mechanisms: [] }),
};

/** Handles SaslAuthenticate on listeners without SASL. */
const saslAuthenticateHandler: Handler<typeof apis.saslAuthenticate> = {
  api: apis.saslAuthenticate,
  handle: () => ({
    errorCode: errorCode('ILLEGAL_SASL_STATE'),
    errorMessage: noAuthentication,
    authBytes: new Uint8Array(),
  }),
};
