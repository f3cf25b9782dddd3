import { type DiskSubject, diskCompliance } from '@streambus/runtime/testing';
import { describe, it } from 'vitest';

/** A disk with an empty directory for the test alone. */
export interface DiskUnderTest extends DiskSubject {
  dispose(): Promise<void>;
}

/** The suite of the Disk port. */
export function describeDiskCompliance(name: string, makeDisk: () => Promise<DiskUnderTest>): void {
  describe(`${name} as Disk`, () => {
    it.each(diskCompliance)('$name', async ({ run }) => {
      const under = await makeDisk();
      try {
        await run(under);
      } finally {
        await under.dispose();
      }
    });
  });
}
