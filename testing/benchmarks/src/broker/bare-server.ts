import { fileURLToPath } from 'node:url';
import { startLineProcess } from '@streambus-testing/harness';

const scripts = {
  'bare-server': new URL('../../peers/bare-server.ts', import.meta.url),
  'flat-pipeline': new URL('../../peers/flat-pipeline.ts', import.meta.url),
};

/** The bare server in a process of its own. */
export interface BareServer extends AsyncDisposable {
  readonly port: number;
  readonly pid: number;
}

/** Starts a server of `peers/`; see its file for the parameters. */
export async function startBareServer(
  parameters: readonly (string | number)[],
  name: keyof typeof scripts = 'bare-server',
): Promise<BareServer> {
  const server = startLineProcess(process.execPath, [fileURLToPath(scripts[name]), ...parameters.map(String)]);
  await server.until('the bare server listens', (lines) => lines.length > 0);
  return {
    port: Number(server.lines[0]),
    pid: server.pid,
    [Symbol.asyncDispose]: async () => void (await server.end()),
  };
}
