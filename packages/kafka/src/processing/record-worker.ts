import { parentPort } from 'node:worker_threads';
import { isUint8Array, nextTurn } from '@streambus/runtime';
import { collectGarbage, nodeClock } from '@streambus/runtime/node';
import { createCompression } from '../compression/compression.ts';
import { KafkaError, type KafkaErrorCode } from '../errors/kafka-error.ts';
import { performLoaded, type Task, type TaskResults } from './tasks.ts';

export interface TaskRequest {
  readonly id: number;
  readonly task: Task;
  /** Maximum size of the decompressed records in bytes. */
  readonly maxBytes: number;
}

/** The reply of a worker thread: `result` or an error. */
export interface TaskReply {
  readonly id: number;
  readonly result?: TaskResults[Task['kind']];
  readonly error?: { readonly code: KafkaErrorCode; readonly message: string };
}

/** In a tuned process, tasks above this size trigger a collection. They are rare, and V8 would keep their memory for long. */
const collectFromBytes = 64 * 1024 * 1024;

const compression = createCompression();

parentPort?.on('message', async ({ id, task, maxBytes }: TaskRequest) => {
  let respond: () => void;
  let leavesMuchGarbage = maxBytes >= collectFromBytes;
  try {
    const result = await performLoaded(task, compression, maxBytes);
    respond = () => reply(id, result);
  } catch (thrown) {
    // Any other error ends the thread, and its owner is notified that way.
    if (!(thrown instanceof KafkaError)) throw thrown;
    // The attempt has filled its limit, and one request can have hundreds of such batches.
    leavesMuchGarbage ||= thrown.code === 'KAFKA_BATCH_TOO_LARGE';
    const error = { code: thrown.code, message: thrown.message };
    respond = () => parentPort?.postMessage({ id, error } satisfies TaskReply);
  }
  // The next large task is sent after this reply, so memory is freed first.
  if (leavesMuchGarbage) await collect();
  respond();
});

/** Native memory is freed one turn after its buffer is garbage-collected. */
async function collect(): Promise<void> {
  collectGarbage('all');
  await nextTurn(nodeClock);
}

function reply(id: number, result: TaskResults[Task['kind']]): void {
  if (!isUint8Array(result)) {
    const batch = result !== undefined && 'batch' in result ? result.batch : undefined;
    // A new batch has a buffer of its own.
    parentPort?.postMessage(
      { id, result } satisfies TaskReply,
      batch === undefined ? [] : [batch.buffer as ArrayBuffer],
    );
    return;
  }
  // The memory is transferred instead of copied if the bytes have a buffer of their own that V8 allocated. Memory of
  // native code cannot be transferred.
  const owned = result.byteLength === result.buffer.byteLength ? result : result.slice();
  try {
    move(id, owned);
  } catch {
    move(id, new Uint8Array(owned));
  }
}

function move(id: number, bytes: Uint8Array): void {
  const result = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  parentPort?.postMessage({ id, result } satisfies TaskReply, [bytes.buffer as ArrayBuffer]);
}
