import assert from 'node:assert/strict';
import type { Core } from './cluster.ts';
import { ClusterMeasurement, measureStart } from './measure.ts';

/* The process of a `Contender`. Its argument is the module to measure. */

const core: Core = await import(process.argv[2] ?? '');
let measurement: ClusterMeasurement | undefined;

function current(): ClusterMeasurement {
  assert(measurement !== undefined, 'no cluster was prepared');
  return measurement;
}

const commands = {
  prepare(nodes: number, batch: number, warmUpMs: number): void {
    measurement = new ClusterMeasurement(core, nodes, batch);
    measurement.warmUp(warmUpMs);
  },
  measureWindow: (milliseconds: number) => current().measureWindow(milliseconds),
  finish: () => current().finish(),
  measureStart: (entries: number, terms: number) => measureStart(core, entries, terms),
};

export type Commands = typeof commands;

process.on('message', ({ name, args }: { name: keyof Commands; args: unknown[] }) => {
  process.send?.({ result: Reflect.apply(commands[name], commands, args) });
});
