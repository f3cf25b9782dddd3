import { MetadataError } from '../errors/errors.ts';
import type { ConfigValues } from '../state/state.ts';

/** The topic setting that makes the state machine refuse the topic's deletion. */
export const protectionKey = 'streambus.deletion.protection';

/** Below this level, a broker that ignores the setting may run, or return in a rollback. */
export const protectionFromLevel = 18;

/** Whether a topic with these settings is protected from deletion. */
export function isProtected(configs: ConfigValues): boolean {
  return configs.get(protectionKey)?.trim().toLowerCase() === 'true';
}

/** The refusal of a deletion. It is a result of the state machine, so another text needs a new level. */
export function describeProtection(name: string): string {
  return `${name} is protected from deletion; to lift that, run "streambus topics alter ${name} --config ${protectionKey}=false"`;
}

/** @throws MetadataError `INVALID_CONFIG` if the settings ask for a protection that the cluster cannot enforce */
export function requireEnforceable(level: number, configs: ConfigValues): void {
  if (level < protectionFromLevel && isProtected(configs))
    throw new MetadataError('INVALID_CONFIG', `${protectionKey} needs metadata level ${protectionFromLevel}`);
}
