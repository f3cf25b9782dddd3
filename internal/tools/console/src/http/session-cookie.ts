import type { ConsoleContext } from './environment.ts';

/**
 * Returns the name of the cookie with the session. Browsers send the cookies of a host to all of its ports, and each console knows its own sessions only, so
 * the name has the port that the browser uses.
 */
export function sessionCookieOf(context: ConsoleContext): string {
  const port = URL.parse(`http://${context.req.header('host') ?? ''}`)?.port ?? '';
  return port === '' ? 'streambus-session' : `streambus-session-${port}`;
}
