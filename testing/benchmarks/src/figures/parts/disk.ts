import { measureLatency } from '../../disks/cloud-disk.ts';
import type { PartContext } from '../part.ts';

/** The latency of the machine's own disk. The parts with cloud disks measure theirs before each round. */
export async function measure({ recorder, directory }: PartContext): Promise<void> {
  await recorder.compare('disk', 15, [{ name: 'local' }], async () => ({ ...measureLatency(`${directory}/probe`) }));
}
