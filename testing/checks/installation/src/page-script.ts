/** Turns a page of the manual into a Bash script that runs its examples in order. */
import type { Step } from '@streambus-testing/harness';

/** How to run the steps that contain some text. A step is a shell command, or a block of JavaScript or TypeScript. */
export interface Treatment {
  /** Shell commands for what the page asks of its reader in words. */
  readonly before?: string;
  /** What the reader types. */
  readonly input?: string;
  /** A text that the step must print. A step that does not end is stopped then. */
  readonly until?: string;
  /** For an excerpt of a program: the rest of it, with `EXCERPT` in its place. */
  readonly within?: string;
  /** For a program that later commands run: the file to which it is saved, instead of being run. */
  readonly saveAs?: string;
  /** For a program that `node` cannot run as it is: the command for its file. */
  readonly run?: (file: string) => string;
  /** Values for the step's placeholders. In a command they may be shell expressions. */
  readonly replace?: Readonly<Record<string, string>>;
  /** Why the step cannot run. */
  readonly skip?: string;
}

export interface PagePlan {
  /** What the page assumes. Default: a broker on port 9092. */
  readonly setUp?: string;
  readonly steps?: Readonly<Record<string, Treatment>>;
}

/**
 * `serve TEXT COMMAND` leaves a command running once it has printed the text, `stop` ends the latest one as Ctrl-C would, and `broker` serves `streambus dev`.
 * `bucket` serves `s3://bucket` from memory.
 */
const functions = `
set -Eemo pipefail
trap 'echo "FAILED: $BASH_COMMAND"' ERR
ip link set lo up
serve() {
  local log; log=$(mktemp -p .. serve-XXXXXX.log)
  bash -eo pipefail -c "$2" > "$log" 2>&1 &
  served=$!
  for _ in $(seq 1200); do
    if grep -qF -- "$1" "$log"; then return; fi
    kill -0 $served || break
    sleep 0.1
  done
  grep -qF -- "$1" "$log" || { cat "$log"; echo "FAILED: $2 did not print $1"; exit 1; }
}
stop() { kill -INT -- -$served; while kill -0 -- -$served 2> /dev/null; do sleep 0.1; done; }
broker() { serve 'streambus ready' "streambus dev --data-dir $(mktemp -d -p ..) $*"; }
bucket() {
  serve listening "node --input-type=module -e \\"
    import { writeFileSync } from 'node:fs';
    import { startFakeS3 } from '@streambus/object-store/testing';
    writeFileSync('../endpoint', (await startFakeS3()).endpoint);
    console.log('listening');\\""
  unset "\${!AWS_@}"
  export AWS_ENDPOINT_URL=$(cat ../endpoint) AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_REGION=us-east-1 no_proxy=127.0.0.1 NO_PROXY=127.0.0.1
}
`;

/** @param common - treatments for the steps of every page */
export function scriptOf(
  steps: readonly Step[],
  { setUp = 'broker', steps: own = {} }: PagePlan,
  common: Readonly<Record<string, Treatment>>,
): string {
  const commands = steps.flatMap((step, index) => {
    const ofPage = treatmentOf(step.text, own);
    const text = Object.entries(ofPage.replace ?? {}).reduce((all, [from, to]) => all.split(from).join(to), step.text);
    // A replacement can remove the reason for which other pages skip the step.
    const treatment = { ...treatmentOf(text, common), ...ofPage };
    return treatment.skip === undefined ? [treatment.before ?? '', commandOf({ ...step, text }, index, treatment)] : [];
  });
  return [functions, setUp, ...commands].join('\n');
}

function treatmentOf(text: string, treatments: Readonly<Record<string, Treatment>>): Treatment {
  const matching = Object.entries(treatments).filter(([key]) => text.includes(key));
  return Object.assign({}, ...matching.map(([, treatment]) => treatment));
}

function commandOf({ language, text }: Step, index: number, treatment: Treatment): string {
  const { input, until, saveAs, within = 'EXCERPT', run = (file) => `node ${file}` } = treatment;
  if (/^(npx )?streambus (dev|start)\b/.test(text)) return `serve 'streambus ready' ${quote(text)}`;
  if (input !== undefined) return `{ ${text}\n} <<< ${quote(input)}`;
  const file = `example-${index}.m${language}`;
  const program = quote(within.replace('EXCERPT', () => text));
  if (saveAs !== undefined) return `printf %s ${program} > ${saveAs}`;
  const command = language === 'sh' ? text : `printf %s ${program} > ${file}; ${run(file)}`;
  if (until === undefined) return command;
  // A subshell, so that a later "stop" still means the broker. The command may have ended by itself.
  return `(set -m; serve ${quote(until)} ${quote(command)}; kill -KILL -- -$served || true)`;
}

function quote(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
