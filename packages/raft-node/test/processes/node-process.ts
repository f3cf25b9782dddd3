import { ObservedProcess, type RemoteOptions, type Timed } from '@streambus-testing/processes';
import type { Commands, ProcessEvent } from './node-program.ts';

const program = new URL('./node-program.ts', import.meta.url);

/** A process with one Raft node. */
export class NodeProcess extends ObservedProcess<Commands, ProcessEvent> {
  readonly id: number;
  /** The number of earlier processes of this node. */
  readonly restarts: number;
  /** The last acknowledged entry of each of its clients, as far as the process has reported them. */
  acknowledged: Readonly<Record<string, number>> = {};

  constructor(id: number, restarts: number, options: RemoteOptions) {
    super(program, `node ${id}`, options);
    this.id = id;
    this.restarts = restarts;
  }

  protected override record(event: Timed<ProcessEvent>): void {
    if (event.type === 'progress') this.acknowledged = { ...this.acknowledged, ...event.acknowledged };
    else super.record(event);
  }
}
