import { fileURLToPath } from 'node:url';
import { type LineProcess, startLineProcess } from '@streambus-testing/processes';

const program = fileURLToPath(new URL('../src/main.ts', import.meta.url));

/** The environment variables that identify a node. */
export interface KvEnvironment {
  readonly KV_ID: string;
  readonly KV_MEMBERS: string;
  readonly KV_HTTP: string;
  readonly KV_DATA: string;
  readonly KV_JOIN?: string;
}

/** An HTTP response. */
export interface KvResponse {
  readonly status: number;
  readonly version: number;
  readonly body: string;
}

/** A process of the example. */
export class KvProcess {
  readonly id: number;
  readonly #url: string;
  readonly #child: LineProcess;
  /** False as soon as the process is signalled, although its exit is reported later. */
  lives = true;

  private constructor(environment: KvEnvironment) {
    this.id = Number(environment.KV_ID);
    this.#url = `http://${environment.KV_HTTP}`;
    this.#child = startLineProcess(process.execPath, ['--conditions=@streambus/source', program], { ...environment });
  }

  /** Resolves when the node serves requests. */
  static async start(environment: KvEnvironment): Promise<KvProcess> {
    const started = new KvProcess(environment);
    await started.#child.until('it listens', (lines) => lines.some((line) => line.includes('Server listening')));
    return started;
  }

  /** @param ifMatch - the version to be written over */
  put(key: string, value: string, ifMatch?: number): Promise<KvResponse> {
    const headers = ifMatch === undefined ? {} : { 'if-match': `"${ifMatch}"` };
    return this.#fetch(`/keys/${key}`, { method: 'PUT', body: value, headers });
  }

  get(path: string): Promise<KvResponse> {
    return this.#fetch(path, {});
  }

  /** Adds a member, which is started afterwards. */
  add(id: number, address: string): Promise<KvResponse> {
    return this.#fetch(`/members/${id}`, { method: 'PUT', body: address });
  }

  remove(id: number): Promise<KvResponse> {
    return this.#fetch(`/members/${id}`, { method: 'DELETE' });
  }

  /** Resolves with its exit code when it exits on its own. */
  async exited(): Promise<number | null> {
    const code = await this.#child.ended;
    this.lives = false;
    return code;
  }

  /** The leader, according to this node. */
  async leader(): Promise<number> {
    const { body } = await this.get('/status');
    return (JSON.parse(body) as { readonly leader: number }).leader;
  }

  /** @returns its exit code; null when it was killed */
  kill(signal: 'SIGKILL' | 'SIGTERM' = 'SIGKILL'): Promise<number | null> {
    this.lives = false;
    return this.#child.kill(signal);
  }

  async #fetch(path: string, options: RequestInit): Promise<KvResponse> {
    const response = await fetch(`${this.#url}${path}`, options);
    const version = Number(response.headers.get('etag')?.replaceAll('"', ''));
    return { status: response.status, version, body: await response.text() };
  }
}
