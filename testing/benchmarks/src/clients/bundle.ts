import { fileURLToPath } from 'node:url';
import { runOrThrow } from '@streambus-testing/harness';

const clientDirectory = fileURLToPath(new URL('../../../../packages/client', import.meta.url));

/**
 * Makes `streambus-package.ts` load the client as users get it, in this process and its children. Peers and baselines
 * run from their packages too, and the sources are slower than the bundle.
 */
export async function useBundledClient(): Promise<void> {
  await runOrThrow(process.execPath, `${clientDirectory}/scripts/bundle.ts`);
  process.env['PACKED_CLIENT'] = `${clientDirectory}/dist/bundle/index.cjs`;
}
