/** A benchmark cleans up after each of these. SIGHUP means that its terminal was closed. */
export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
