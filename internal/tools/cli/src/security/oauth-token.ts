import { fileURLToPath } from 'node:url';
import { toError, withDeadline } from '@streambus/runtime';
import { fetchWithTrustAnchors, nodeClock } from '@streambus/runtime/node';
import { isLoopback } from '@streambus/settings';
import { type InputContext, readFileOption } from '../records/input.ts';

const timeoutMs = 15_000;

/**
 * Gets the token for OAUTHBEARER, as Kafka's clients do: from a file (`file:///run/token`), or from an identity provider
 * for the client's id and secret (RFC 6749, section 4.4).
 *
 * @param options - of `sasl.jaas.config`: clientId, clientSecret and scope
 * @throws Error whose message contains no secret
 */
export async function readToken(
  context: InputContext,
  endpoint: string,
  options: ReadonlyMap<string, string>,
): Promise<string> {
  const url = URL.canParse(endpoint) ? new URL(endpoint) : undefined;
  if (url?.protocol === 'file:') return (await readFileOption(context, 'the token file', fileURLToPath(url))).trim();
  const isPrivate = url?.protocol === 'https:' || (url?.protocol === 'http:' && isLoopback(url.hostname));
  if (url === undefined || !isPrivate) throw new Error(`${endpoint} is not a secure URL; allowed: file: and https:`);
  const [id = '', secret = ''] = [options.get('clientId'), options.get('clientSecret')];
  if (id === '' || secret === '') throw new Error('sasl.jaas.config lacks clientId or clientSecret');
  const body = new URLSearchParams({ grant_type: 'client_credentials' });
  const scope = options.get('scope');
  if (scope !== undefined) body.set('scope', scope);
  const authorization = `Basic ${Buffer.from(`${id}:${secret}`).toString('base64')}`;
  return postForToken(url, { method: 'POST', headers: { authorization }, body, redirect: 'error' });
}

async function postForToken(url: URL, request: RequestInit): Promise<string> {
  const post = async (signal: AbortSignal): Promise<string> => {
    const response = await fetchWithTrustAnchors(url, { ...request, signal });
    if (!response.ok) throw new Error(`it responded with status ${response.status}`);
    const result: unknown = await response.json();
    const token = typeof result === 'object' && result !== null && 'access_token' in result && result.access_token;
    if (typeof token !== 'string' || token === '') throw new Error('its response has no access_token');
    return token;
  };
  try {
    return await withDeadline(post, { clock: nodeClock, timeoutMs });
  } catch (thrown) {
    const error = toError(thrown);
    throw new Error(
      `no token from ${url.origin}: ${error.cause instanceof Error ? error.cause.message : error.message}`,
    );
  }
}
