/** Runs in a guest, and executes the scripts that arrive on its virtio port. */
import { execFile } from 'node:child_process';
import { createReadStream, createWriteStream, openSync, readdirSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { AgentMessage, AgentRequest } from '../src/guest/protocol.ts';

const path = `/dev/${readdirSync('/dev').find((name) => name.startsWith('vport'))}`;
// The port can be opened only once.
const fd = openSync(path, 'r+');
const output = createWriteStream(path, { fd });
const send = (message: AgentMessage): boolean => output.write(`${JSON.stringify(message)}\n`);

send({ type: 'booted' });
for await (const line of createInterface(createReadStream(path, { fd }))) {
  const { id, script, input }: AgentRequest = JSON.parse(line);
  const options = { encoding: 'buffer', maxBuffer: Number.POSITIVE_INFINITY } as const;
  const child = execFile('bash', ['-eo', 'pipefail', '-c', script], options, (_, stdout, stderr) =>
    send({
      type: 'result',
      id,
      code: child.exitCode,
      stdout: stdout.toString('base64'),
      stderr: stderr.toString('base64'),
    }),
  );
  // A script that ends before it has read its input is checked by its exit code.
  child.stdin?.on('error', () => {}).end(Buffer.from(input, 'base64'));
}
