import { type EffectiveConfig, type FileSummary, fileSummaryVariable, summarizeFile } from '@streambus/settings';
import type { LocalContext } from '../base/context.ts';

/** Adds the summary of the file to the environment, because brokers in child processes do not read the file. */
export function withFileSummary(context: LocalContext, effective: EffectiveConfig): LocalContext {
  // A child process keeps the summary of its parent.
  const environment = { [fileSummaryVariable]: JSON.stringify(summarizeFile(effective)), ...context.environment };
  return { ...context, environment };
}

export function fileSummaryIn({ environment }: LocalContext): FileSummary | undefined {
  const text = environment[fileSummaryVariable];
  return text ? JSON.parse(text) : undefined;
}
