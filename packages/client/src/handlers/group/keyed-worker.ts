import type { DecodedRecord } from '../../consumer/read/received-record.ts';
import { GroupWorker, type Tasks } from './group-worker.ts';
import type { RunOptions } from './run-options.ts';
import { Task } from './task.ts';

/** The memory overhead of a record's objects, excluding its key and value. */
const recordOverheadBytes = 256;

/** The worker of `run`. Each record is a task, which waits only for earlier ones with its key. */
export class KeyedWorker extends GroupWorker<RunOptions> {
  /** If this many records of a partition fail, more would probably fail too. */
  protected readonly maxRetrying = 1000;
  /** For each key in progress, the tasks that wait for it. */
  readonly #behind = new Map<string, Task[]>();

  protected take(): Tasks | undefined {
    for (let work = this.consumer.take(); work !== undefined; work = this.consumer.take()) {
      const { record } = work;
      const task = new Task(work, [record]);
      task.bytes = recordOverheadBytes + record.bytes;
      this.account(task, task.bytes);
      const { key } = record.encoded;
      if (key === null) return [task];
      task.key = `${record.topic} ${record.partition} ${key.toString('latin1')}`;
      const behind = this.#behind.get(task.key);
      if (behind === undefined) {
        this.#behind.set(task.key, []);
        return [task];
      }
      behind.push(task);
      this.hold(task);
    }
    return undefined;
  }

  protected release({ key }: Task): void {
    if (key === undefined) return;
    const next = this.#behind.get(key)?.shift();
    if (next === undefined) this.#behind.delete(key);
    else this.enqueue(next);
  }

  protected subjectOf(records: DecodedRecord[]): DecodedRecord {
    return records[0] as DecodedRecord;
  }
}
