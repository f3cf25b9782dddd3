import type { ChildProcess } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

interface CallFrame {
  readonly functionName: string;
  readonly location: { readonly scriptId: string; readonly lineNumber: number };
}

/** What the inspector's protocol sends: responses have an id, events a method. */
interface Message {
  readonly id?: number;
  readonly method?: string;
  readonly params?: { readonly scriptId?: string; readonly url?: string; readonly callFrames?: readonly CallFrame[] };
  readonly result?: { readonly result?: { readonly value?: unknown } };
}

/**
 * Tells where a process of Node is that no longer gets on: in which functions, or what it waits for.
 *
 * @param responseTimeoutMs - how long it may take to respond; a busy machine takes some seconds
 */
export async function whereIs(child: ChildProcess, responseTimeoutMs: number): Promise<string> {
  const address = await startInspector(child, responseTimeoutMs);
  const place = address === undefined ? 'in a call of the system' : await inspect(address, responseTimeoutMs);
  return [place, ...childrenOf(child.pid ?? 0).map((command) => `child process: ${command}`)].join('\n    ');
}

/** A process that does not respond waits in a call of the system. */
async function startInspector(child: ChildProcess, responseTimeoutMs: number): Promise<string | undefined> {
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const find = (chunk: Buffer): void => {
    const [address] = /ws:\/\/\S+/.exec(chunk.toString()) ?? [];
    if (address !== undefined) resolve(address);
  };
  child.stderr?.on('data', find);
  const timer = setTimeout(() => resolve(undefined), responseTimeoutMs);
  child.kill('SIGUSR1');
  const address = await promise;
  clearTimeout(timer);
  child.stderr?.off('data', find);
  return address;
}

async function inspect(address: string, responseTimeoutMs: number): Promise<string> {
  const socket = new WebSocket(address);
  const scripts = new Map<string, string>();
  const { promise, resolve } = Promise.withResolvers<string>();
  const send = (id: number, method: string, params = {}): void => socket.send(JSON.stringify({ id, method, params }));
  let place = 'its inspector does not respond';
  socket.addEventListener('error', () => resolve(place));
  socket.addEventListener('open', () => {
    send(1, 'Debugger.enable');
    send(2, 'Runtime.evaluate', { expression: 'process.getActiveResourcesInfo().join(", ")' });
  });
  socket.addEventListener('message', ({ data }) => {
    const { id, method, params = {}, result } = JSON.parse(String(data)) as Message;
    if (method === 'Debugger.scriptParsed') scripts.set(params.scriptId ?? '', params.url ?? '');
    if (id === 2) {
      place = `waits for ${String(result?.result?.value)}`;
      send(3, 'Debugger.pause');
    }
    if (method !== 'Debugger.paused') return;
    const frames = (params.callFrames ?? []).map(({ functionName, location }) => {
      return `${functionName || '(anonymous)'} ${scripts.get(location.scriptId)}:${location.lineNumber + 1}`;
    });
    // Below the test there is only what calls it.
    resolve(['runs', ...frames.filter((frame) => !frame.includes('/node_modules/vitest/'))].join('\n    '));
  });
  // Nothing runs that could be paused.
  const timer = setTimeout(() => resolve(place), responseTimeoutMs);
  await promise;
  clearTimeout(timer);
  socket.close();
  return promise;
}

/** The commands of its child processes, where the system shows them. */
function childrenOf(pid: number): string[] {
  const file = `/proc/${pid}/task/${pid}/children`;
  if (!existsSync(file)) return [];
  const pids = readFileSync(file, 'utf8').trim().split(' ').filter(Boolean);
  return pids.flatMap((child) => {
    const command = `/proc/${child}/cmdline`;
    return existsSync(command) ? [readFileSync(command, 'utf8').replaceAll('\0', ' ').trim()] : [];
  });
}
