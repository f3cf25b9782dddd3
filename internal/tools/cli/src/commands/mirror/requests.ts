import { checkRemoteOption, type MirrorAction, manageMirrors, mirrorActions } from '@streambus/broker-api';
import { errorName, type RequestInputOf, type ResponseOf, versionsOf } from '@streambus/kafka';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import type { ClientConnection } from '../../client/client-connection.ts';
import type { CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { createTransport, refuseError } from '../../client/transport.ts';
import { printResult } from '../../output/result.ts';
import { describeFindings, type Response, withMessages } from './output.ts';

/** A stop needs many round trips to both clusters, and waits for timeouts if the source is gone. */
const requestTimeoutMs = 300_000;

type Request = Partial<Omit<RequestInputOf<typeof manageMirrors>, 'action'>> & { readonly name: string };

/** Sends a request in the highest version that a broker knows. @throws CliError, after printing and saving a refusal's findings */
export async function call(
  options: CommonOptions & { readonly saveTo?: string },
  context: CliContext,
  action: MirrorAction,
  what: string,
  request: Request,
): Promise<Response> {
  const connection = await readConnection(options, context);
  const version = await findVersion(connection, what);
  if (version === 0 && action === 'stop' && request.acceptLoss !== true)
    throw new CliError(
      'CLI_FAILED',
      `${what}: the broker would not compare the clusters; upgrade it, or add --accept-loss`,
    );
  const lasting = { ...connection, requestTimeout: requestTimeoutMs };
  const transport = createTransport(lasting, what, { returnsErrorsOf: manageMirrors });
  const sent = { settings: [], topics: [], ...request, action: mirrorActions.indexOf(action) };
  const response: ResponseOf<typeof manageMirrors> = await transport
    .call('any', manageMirrors, sent, { version })
    .catch((thrown: unknown) => {
      if (!(thrown instanceof CliError) || action === 'list') throw thrown;
      const doubt = `the command may have taken effect; check "streambus mirror status ${request.name}"`;
      throw new CliError('CLI_FAILED', `${thrown.message}; ${doubt}`, { cause: thrown });
    });
  const { errorMessage, advice } = response;
  const uncopied = withMessages(response.uncopied);
  if (errorMessage !== null && advice.length > 0)
    printResult(context, options, { name: request.name, errorMessage, advice, uncopied }, describeFindings(response));
  if (options.saveTo !== undefined && errorName(response.errorCode) === 'TOPIC_ALREADY_EXISTS') {
    const { saveUncopied } = await import('./save-uncopied.ts');
    await saveUncopied(options.saveTo, { ...response, version }, connection, context);
  }
  refuseError(what, transport.user, manageMirrors, sent, response);
  return { ...response, version };
}

/**
 * Brokers do not advertise this API, and close the connection at a version that they lack. A request that changes
 * nothing finds it out, so that a change is never sent twice.
 */
async function findVersion(connection: ClientConnection, what: string): Promise<number> {
  const transport = createTransport(connection, what, { returnsErrorsOf: manageMirrors });
  const settings = [{ key: checkRemoteOption, value: 'false' }];
  // No mirror can have this name.
  const probe = { action: mirrorActions.indexOf('list'), name: ' ', settings, topics: [] };
  for (let version = versionsOf(manageMirrors).maxServedVersion; ; version--) {
    try {
      await transport.call('any', manageMirrors, probe, { version });
      return version;
    } catch (thrown) {
      if (!(thrown instanceof CliError) || version === 0) throw thrown;
    }
  }
}
