import { deepStrictEqual } from 'node:assert/strict';
import { type Expiry, hasWrites, type Output, type Program } from './program.ts';
import type { Request, Response, SweptEvent } from './store-program.ts';

/** A transaction that took effect at some time between its beginning and its end. */
export interface Operation {
  readonly program: Program | readonly Expiry[];
  readonly output: Output;
  readonly beganMs: number;
  readonly endedMs: number;
}

interface Call {
  readonly request: Request;
  readonly response: Response;
  readonly beganMs: number;
  readonly endedMs: number;
}

/** The calls of all clients, timed by this process's clock. */
export class History {
  readonly #calls: Call[] = [];
  readonly #reads: Operation[] = [];
  /** When a node first reported a request's writes. */
  readonly #appliedMs = new Map<string, number>();
  /** The first report of each sweep, by log index. */
  readonly #sweeps = new Map<number, SweptEvent & { readonly endedMs: number }>();

  get sweeps(): number {
    return this.#sweeps.size;
  }

  async record(request: Request, send: () => Promise<Response>): Promise<Response> {
    const beganMs = performance.now();
    const response = await send();
    this.#calls.push({ request, response, beganMs, endedMs: performance.now() });
    return response;
  }

  /** Adds a read that has just ended. */
  addRead(program: Program, output: Output, beganMs: number): void {
    this.#reads.push({ program, output, beganMs, endedMs: performance.now() });
  }

  onSwept(sweep: SweptEvent): void {
    if (!this.#sweeps.has(sweep.index)) this.#sweeps.set(sweep.index, { ...sweep, endedMs: performance.now() });
  }

  onApplied(ids: readonly string[]): void {
    for (const id of ids) if (!this.#appliedMs.has(id)) this.#appliedMs.set(id, performance.now());
  }

  /**
   * The operations for the checker, whose search would be exponential in the number of unknown outcomes. So receipts
   * resolve them: a call with a receipt ends when a node reported its writes, and one without is left out. A wrong
   * receipt hides nothing, because the remaining operations must still explain every read.
   *
   * @param receipts - of the final state, by request id
   * @throws AssertionError if a known outcome contradicts the receipts
   */
  resolve(receipts: ReadonlyMap<string, Output>): { operations: Operation[]; counts: Record<string, number> } {
    const operations = [...this.#reads];
    const counts: Record<string, number> = {};
    for (const { request, response, beganMs, endedMs } of this.#calls) {
      const { id, program } = request;
      const receipt = receipts.get(id);
      const kind = kindOf(program, response, receipt);
      counts[kind] = (counts[kind] ?? 0) + 1;
      if (response !== 'unknown') {
        deepStrictEqual(
          receipt,
          kind === 'wrote' ? response : undefined,
          `request ${id} (${kind}) has a wrong receipt`,
        );
        if (response !== 'rejected') operations.push({ program, output: response, beganMs, endedMs });
      } else if (receipt !== undefined) {
        operations.push({ program, output: receipt, beganMs, endedMs: this.#appliedMs.get(id) ?? performance.now() });
      }
    }
    for (const { program, follows, endedMs } of this.#sweeps.values()) {
      // It has committed after the final state was read.
      if (follows !== undefined && !receipts.has(follows)) continue;
      const beganMs = this.#calls.find(({ request }) => request.id === follows)?.beganMs ?? 0;
      operations.push({ program, output: { reads: [], hasThrown: false }, beganMs, endedMs });
      counts['swept'] = (counts['swept'] ?? 0) + 1;
    }
    return { operations, counts };
  }
}

function kindOf(program: Program, response: Response, receipt: Output | undefined): string {
  if (response === 'rejected') return response;
  if (response === 'unknown') return receipt === undefined ? 'unknown, not applied' : 'unknown, applied';
  if (response.hasThrown) return 'threw';
  return hasWrites(program) ? 'wrote' : 'read';
}
