import { fileURLToPath } from 'node:url';
import { runProgram } from '@streambus-testing/processes';
import { expect, it } from 'vitest';

const program = fileURLToPath(new URL('./tls/leave-nothing.ts', import.meta.url));

it('stop leaves no TLS handle behind in any state of a connection, and the process exits', async () => {
  const { code, stdout, stderr } = await runProgram(process.execPath, ['--conditions=@streambus/source', program]);
  expect({ code, left: String(stdout) }, stderr).toEqual({ code: 0, left: '[]' });
});
