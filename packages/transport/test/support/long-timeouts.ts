const hourMs = 3_600_000;

/**
 * Options for transports on the machine's clock. No timeout expires during a test, so a busy machine cannot end a
 * connection or add one. A test of a timeout shortens that one, or uses a manual clock.
 */
export const longTimeouts = {
  connectTimeoutMs: hourMs,
  handshakeTimeoutMs: hourMs,
  idleTimeoutMs: hourMs,
  breakerOpensAfterMs: hourMs,
} as const;
