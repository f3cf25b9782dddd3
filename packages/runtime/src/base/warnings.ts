/** Identifies a kind of warning, whose wording may change. Node's `--disable-warning=CODE` hides it. */
export type WarningCode = `SB_${string}`;

/** Above this many different messages, earlier ones may be repeated. */
const maxRemembered = 1000;
const emitted = new Set<string>();

/** Emits a process warning, once per message, so that a call in a loop does not flood the log. */
export function warnOnce(message: string, code?: WarningCode): void {
  if (emitted.has(message)) return;
  if (emitted.size >= maxRemembered) emitted.clear();
  emitted.add(message);
  // Browsers have no `process`.
  globalThis.process?.emitWarning(message, 'StreamBusWarning', code);
}

/** Whether `STREAMBUS_UPGRADE_NOTICES` asks for notices about defaults that differ from those of 0.1.0. */
export function wantsUpgradeNotices(
  environment: Readonly<Record<string, string | undefined>> | undefined = globalThis.process?.env,
): boolean {
  return /^(1|true)$/i.test(environment?.['STREAMBUS_UPGRADE_NOTICES'] ?? '');
}

/** Like {@link warnOnce}, for a documented default that a correct program relies on. It is silent unless {@link wantsUpgradeNotices}. */
export function upgradeNotice(message: string, code: WarningCode): void {
  if (wantsUpgradeNotices()) warnOnce(message, code);
}

/** For tests that share a process: each warning is emitted once more. */
export function forgetWarnings(): void {
  emitted.clear();
}
