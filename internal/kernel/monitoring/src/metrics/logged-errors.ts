import { type Clock, declareMetric, type Logger, type MetricFamily, secondsPerMs } from '@streambus/runtime';

/** Tells when the broker last logged an error, so that faults without a metric of their own have an alert. */
export interface LoggedErrors {
  /** Returns a logger whose errors count. */
  watch(logger: Logger, clock: Clock): Logger;
  readonly families: readonly MetricFamily[];
}

export function createLoggedErrors(): LoggedErrors {
  let last: { readonly clock: Clock; readonly atMs: number } | undefined;
  const watch = (logger: Logger, clock: Clock): Logger => ({
    debug: (fields, message) => logger.debug(fields, message),
    info: (fields, message) => logger.info(fields, message),
    warn: (fields, message) => logger.warn(fields, message),
    error(fields, message) {
      last = { clock, atMs: clock.monotonicMs() };
      logger.error(fields, message);
    },
    child: (fields) => watch(logger.child(fields), clock),
  });
  return {
    watch,
    families: [
      // A counter would hide the errors of a start, because its first sample is no increase.
      declareMetric({
        type: 'gauge',
        name: 'streambus_last_logged_error_seconds',
        help: 'Time since the broker last logged an error, in seconds. Absent if it has logged none.',
        source: () => last && (last.clock.monotonicMs() - last.atMs) * secondsPerMs,
      }),
    ],
  };
}
