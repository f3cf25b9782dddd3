import type { WarningCode } from '@streambus/runtime';
import type { CliContext } from '../base/context.ts';

type WarningContext = Pick<CliContext, 'stderr'>;

/** Receives the warnings of code that does not print. */
export type OnWarning = (text: string, code: WarningCode) => void;

/** Every warning of a command is printed here. Scripts can match its code, whereas its wording may change. */
export function printWarning({ stderr }: WarningContext, line: string, code: WarningCode): void {
  stderr.write(`${line} [${code}]\n`);
}

export function warn(context: WarningContext, problem: string, code: WarningCode): void {
  advise(context, `warning: ${problem}`, code);
}

/** Like {@link warn}, without the label "warning". */
export function advise(context: WarningContext, text: string, code: WarningCode): void {
  printWarning(context, `streambus: ${text}`, code);
}

/** Prints only the first text of each code, for problems that every record may have. */
export function createWarner(context: WarningContext): OnWarning {
  const printed = new Set<WarningCode>();
  return (text, code) => {
    if (!printed.has(code)) advise(context, text, code);
    printed.add(code);
  };
}
