/** Above this many different messages, earlier ones may be repeated. */
const maxRemembered = 1000;
const emitted = new Set<string>();

/** Emits a process warning, once per message, so that a call in a loop does not flood the log. */
export function warnOnce(message: string): void {
  if (emitted.has(message)) return;
  if (emitted.size >= maxRemembered) emitted.clear();
  emitted.add(message);
  process.emitWarning(message, 'StreamBusWarning');
}
