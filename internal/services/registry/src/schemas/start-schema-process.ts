import { spawn } from 'node:child_process';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deserialize } from 'node:v8';
import type { ProcessLimits } from './process-limits.ts';
import { decodeFrameHeader, encodeFrame, frameHeaderBytes, type WorkReply, type WorkRequest } from './work-messages.ts';

const maxErrorCharacters = 4096;

export interface ProcessEnd {
  /** The signal, the exit code, or why the process could not be started. */
  readonly cause: string;
  /** The beginning of its stderr. */
  readonly errorOutput: string;
}

export interface SchemaProcess {
  readonly ended: Promise<ProcessEnd>;
  /** Bytes in the first parameter are not copied. */
  send(request: WorkRequest): void;
  /** Sets whether it keeps this process alive. */
  setReferenced(isReferenced: boolean): void;
  kill(): void;
}

/** Starts a child process for schema work, which ends with this one. */
export function startSchemaProcess(limits: ProcessLimits, onReply: (reply: WorkReply) => void): SchemaProcess {
  try {
    return spawnProcess(limits, onReply);
  } catch (thrown) {
    // Node throws some errors of the system, such as ENOMEM, and emits others.
    if (typeof thrown !== 'object' || thrown === null || !('code' in thrown) || thrown instanceof TypeError)
      throw thrown;
    const ended = Promise.resolve({ cause: String(thrown), errorOutput: '' });
    return { ended, send() {}, setReferenced() {}, kill() {} };
  }
}

function spawnProcess(limits: ProcessLimits, onReply: (reply: WorkReply) => void): SchemaProcess {
  // The script is next to this file in the sources, in the compiled package and in a bundle, with the same extension.
  const extension = extname(import.meta.url);
  const script = fileURLToPath(new URL(`./schema-process${extension}`, import.meta.url));
  const options = extension === '.ts' ? ['--conditions=@streambus/source'] : [];
  const child = spawn(process.execPath, [...options, script, String(limits.heapMb), String(limits.residentMb)], {
    env: childEnvironment(),
    windowsHide: true,
  });
  const end = Promise.withResolvers<ProcessEnd>();
  let errorOutput = '';
  child.on('error', (error) => end.resolve({ cause: error.message, errorOutput }));
  child.on('close', (code, signal) => end.resolve({ cause: signal ?? `exit code ${code}`, errorOutput }));
  // The streams are missing if no file descriptor was left.
  const streams = [child.stdin, child.stdout, child.stderr].filter(Boolean);
  // An error of a pipe means that the process has ended, which is reported above.
  for (const stream of streams) stream.on('error', () => {});
  child.stdout?.on('data', createReplyReader(onReply));
  child.stderr?.on('data', (chunk: Buffer) => {
    errorOutput = `${errorOutput}${chunk}`.slice(0, maxErrorCharacters);
  });
  const setReferenced = (isReferenced: boolean): void => {
    for (const handle of [child, ...streams] as readonly { ref?(): void; unref?(): void }[])
      handle[isReferenced ? 'ref' : 'unref']?.();
  };
  return {
    ended: end.promise,
    send(request) {
      const [first, ...parameters] = request.parameters;
      if (!ArrayBuffer.isView(first) || first.byteLength === 0) return void child.stdin?.write(encodeFrame(request));
      child.stdin?.cork();
      child.stdin?.write(encodeFrame({ ...request, parameters }, first.byteLength));
      child.stdin?.write(first);
      child.stdin?.uncork();
    },
    setReferenced,
    kill() {
      // The caller may wait for the end.
      setReferenced(true);
      if (child.pid !== undefined) child.kill('SIGKILL');
    },
  };
}

/** An application's options would load its agents again, or wait for its debugger. */
function childEnvironment(): NodeJS.ProcessEnv {
  const { NODE_OPTIONS: _, ...others } = process.env;
  // Yarn's Plug'n'Play needs them to find any file.
  return 'pnp' in process.versions ? process.env : others;
}

/** Copies each chunk as it arrives, so that a long reply is not copied in one turn of the event loop. */
function createReplyReader(onReply: (reply: WorkReply) => void): (chunk: Buffer) => void {
  const header = Buffer.alloc(frameHeaderBytes);
  let target = header;
  let filled = 0;
  return (chunk) => {
    for (let at = 0; at < chunk.length;) {
      const count = chunk.copy(target, filled, at);
      at += count;
      filled += count;
      if (filled < target.length) return;
      const complete = target;
      target = complete === header ? Buffer.allocUnsafe(decodeFrameHeader(header).messageBytes) : header;
      filled = 0;
      if (complete !== header) onReply(deserialize(complete));
    }
  };
}
