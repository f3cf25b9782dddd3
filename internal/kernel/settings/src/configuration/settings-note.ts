import type { ConfigKey } from '../registry/config-key.ts';

/** Settings of a file about which its author has to know the same. */
export interface SettingsNote {
  readonly names: readonly string[];
  /** Mostly why they have no effect, and what to do instead if there is something. */
  readonly reason: string;
  /** A key whose value makes the note void. */
  readonly unless?: ConfigKey;
}
