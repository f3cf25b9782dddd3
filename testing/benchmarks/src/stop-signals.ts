/** A benchmark cleans up after each of these. SIGHUP means that its terminal was closed. */
export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Servers must not outlive an interrupted run. */
export function disposeWhenStopped(stack: AsyncDisposableStack): void {
  for (const signal of stopSignals)
    process.once(signal, () => void stack.disposeAsync().finally(() => process.exit(1)));
}
