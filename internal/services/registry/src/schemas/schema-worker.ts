import { parentPort } from 'node:worker_threads';
import { SchemaError, type SchemaErrorCode } from '@streambus/schemas';
import { type SchemaWork, schemaWork } from './schema-work.ts';

/** A call of a function of {@link SchemaWork} in a thread. */
export interface WorkRequest<Name extends keyof SchemaWork = keyof SchemaWork> {
  readonly name: Name;
  readonly parameters: Parameters<SchemaWork[Name]>;
}

/** The reply of the thread: `result` or an error. */
export interface WorkReply {
  readonly result?: unknown;
  readonly error?: { readonly code: SchemaErrorCode; readonly message: string };
}

parentPort?.on('message', ({ name, parameters }: WorkRequest) => {
  parentPort?.postMessage(run(name, parameters));
});

/** Schema errors are sent as replies. Any other error ends the thread, which its owner detects. */
function run(name: keyof SchemaWork, parameters: readonly unknown[]): WorkReply {
  try {
    return { result: (schemaWork[name] as (...given: readonly unknown[]) => unknown)(...parameters) };
  } catch (thrown) {
    if (!(thrown instanceof SchemaError)) throw thrown;
    return { error: { code: thrown.code, message: thrown.message } };
  }
}
