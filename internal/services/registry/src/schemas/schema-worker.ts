import { readSync, writeSync } from 'node:fs';
import { deserialize } from 'node:v8';
import { workerData } from 'node:worker_threads';
import { toError } from '@streambus/runtime';
import { SchemaError } from '@streambus/schemas';
import { shorten } from '../base/shorten.ts';
import { schemaWork } from './schema-work.ts';
import { decodeFrameHeader, encodeFrame, frameHeaderBytes, type WorkReply, type WorkRequest } from './work-messages.ts';

/* The thread of a schema process that does the work. It blocks on stdin, and ends when the broker closes that. */

/** The broker has to hold a reply in its own heap. */
const maxReplyBytes = 160 * 2 ** 20;

/** Tells the main thread which task runs, and how much CPU time it may take. */
const running: Int32Array = workerData;
const header = Buffer.alloc(frameHeaderBytes);
const neverNotified = new Int32Array(new SharedArrayBuffer(4));
let batchBuffer = new Uint8Array();

// Node saves its compile cache at the exit, but this process is killed. Deno has none.
process.getBuiltinModule('node:module').flushCompileCache?.();
send({});
void serveNext();

async function serveNext(): Promise<void> {
  if (!receive(header)) return;
  const { messageBytes, batchBytes } = decodeFrameHeader(header);
  if (batchBuffer.length < batchBytes) batchBuffer = new Uint8Array(2 ** Math.ceil(Math.log2(batchBytes)));
  const [message, batch] = [Buffer.allocUnsafe(messageBytes), batchBuffer.subarray(0, batchBytes)];
  if (!receive(message) || !receive(batch)) return;
  const { name, parameters, maxCpuMs }: WorkRequest = deserialize(message);
  Atomics.add(running, 0, 1);
  Atomics.store(running, 1, maxCpuMs);
  const reply = await run(name, batchBytes > 0 ? [batch, ...parameters] : parameters);
  Atomics.store(running, 1, 0);
  send(reply);
  // The codecs release their memory in the event loop.
  setImmediate(serveNext);
}

async function run(name: WorkRequest['name'], parameters: readonly unknown[]): Promise<WorkReply> {
  try {
    return { result: await (schemaWork[name] as (...given: readonly unknown[]) => unknown)(...parameters) };
  } catch (thrown) {
    if (thrown instanceof SchemaError) return { error: { code: thrown.code, message: shorten(thrown.message) } };
    const error = toError(thrown);
    const message = describeEngineLimit(error);
    if (message !== undefined) return { error: { code: 'SCHEMA_TOO_COMPLEX', message } };
    const code = 'code' in error && { code: error.code };
    return { failure: { name: error.name, message: shorten(error.message), stack: error.stack ?? '', ...code } };
  }
}

/** The stack and the sizes of strings, buffers and collections are limits of memory too. */
function describeEngineLimit(error: Error): string | undefined {
  if (!(error instanceof RangeError)) return undefined;
  if (error.message.includes('call stack')) return 'the schema or the record is nested too deeply';
  if (/Invalid string length|allocation failed|maximum size exceeded|Out of memory/.test(error.message))
    return `the work on the schema takes too much memory: ${error.message}`;
  return undefined;
}

/** Fills the target. @returns false at the end of the input */
function receive(target: Uint8Array): boolean {
  for (let at = 0; at < target.length;) {
    const count = whenReady(() => readSync(0, target, at, target.length - at, null));
    if (count === 0) return false;
    at += count;
  }
  return true;
}

function send(reply: WorkReply): void {
  let frame = encodeFrame(reply);
  if (frame.length > maxReplyBytes) {
    const message = `the result has ${frame.length} bytes; the maximum is ${maxReplyBytes}`;
    frame = encodeFrame({ error: { code: 'SCHEMA_TOO_COMPLEX', message } });
  }
  for (let at = 0; at < frame.length;) at += whenReady(() => writeSync(1, frame, at));
}

/** A pipe is non-blocking once the runtime has opened it as a stream, as Node does with stdout. */
function whenReady(transfer: () => number): number {
  for (;;) {
    try {
      return transfer();
    } catch (thrown) {
      const { code } = thrown as NodeJS.ErrnoException;
      if (code !== 'EAGAIN' && code !== 'EINTR') throw thrown;
      Atomics.wait(neverNotified, 0, 0, 1);
    }
  }
}
