import { type Clock, type Logger, reportIfProgrammingError, type Timer, toError } from '@streambus/runtime';

/** Retention and compaction free space within minutes, and producers rarely fill a disk faster. */
const checkEveryMs = 30_000;
/** Free space must rise this many percentage points above the threshold before the warning can repeat. */
const recoveryPercent = 2;

export interface DiskWatchDependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly dataDir: {
    readonly path: string;
    freeBytes(): Promise<number>;
    totalBytes(): Promise<number | undefined>;
  };
}

/**
 * Logs a warning when the disk of the data directory is almost full, once until there is enough free space again.
 *
 * @param warnBelowPercent - threshold of free space (`disk.free.warning.percent`); 0: never
 * @returns a function that stops it
 */
export function watchDiskSpace(
  { warnBelowPercent }: { readonly warnBelowPercent: number },
  { clock, logger, dataDir }: DiskWatchDependencies,
): () => void {
  if (warnBelowPercent === 0) return () => {};
  let timer: Timer | undefined;
  let isLow = false;
  let stopped = false;
  const check = async (): Promise<void> => {
    const [freeBytes, totalBytes] = await Promise.all([dataDir.freeBytes(), dataDir.totalBytes()]);
    if (totalBytes === undefined || totalBytes === 0 || stopped) return;
    const percent = (100 * freeBytes) / totalBytes;
    const fields = { folder: dataDir.path, freeBytes, totalBytes };
    if (!isLow && percent < warnBelowPercent) {
      isLow = true;
      logger.warn(
        fields,
        `the disk of the data directory has ${percent.toFixed(1)} % free space, less than disk.free.warning.percent=${warnBelowPercent}; free space or shorten retention (log.retention.ms, log.retention.bytes): below disk.free.min.bytes the broker refuses records`,
      );
    } else if (isLow && percent >= Math.min(warnBelowPercent + recoveryPercent, 100)) {
      isLow = false;
      logger.info(fields, `the disk of the data directory has enough free space again: ${percent.toFixed(1)} %`);
    }
  };
  const run = (): void => {
    check()
      .catch((thrown: unknown) => {
        reportIfProgrammingError(thrown);
        logger.debug({ err: toError(thrown) }, 'cannot read the free space of the data directory');
      })
      .finally(() => {
        if (!stopped) timer = clock.setTimer(checkEveryMs, run);
      });
  };
  run();
  return () => {
    stopped = true;
    timer?.cancel();
  };
}
