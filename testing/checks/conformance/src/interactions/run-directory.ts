import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Clock } from '@streambus/runtime';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { type BrokerNeeds, startBrokerUnderTest } from './broker-under-test.ts';
import { parseCommand } from './command.ts';
import { type Expectations, evaluate, expectedOf, type Verdict } from './expectations.ts';
import { type Block, parseRecording } from './recording.ts';
import { type BlockResult, runRecording } from './run-recording.ts';
import { createSlowClock } from './slow-clock.ts';

const untilTimeoutMs = 20_000;
/** A block that is known to differ need not be given the time that a slow machine needs. */
const differingTimeoutMs = 1000;
/**
 * Kafka responded to each block in a few milliseconds. Groups wait for a second between assignments: when the blocks between two waits take
 * longer than this, they may meet other states than Kafka's did, and their responses say nothing.
 */
const comparableMs = 200;
const maxRuns = 6;

/** A block's result, held against what is expected of it. */
export interface CheckedBlock extends BlockResult {
  readonly verdict: Verdict;
}

/** What one recording came to. */
export interface RecordingResult {
  readonly file: string;
  readonly blocks: readonly CheckedBlock[];
}

/** The recordings in files and directories, in the order of their names. */
export function recordingsIn(paths: readonly string[]): string[] {
  return paths.flatMap((path) => {
    if (!statSync(path).isDirectory()) return [path];
    const entries = readdirSync(path, { recursive: true, encoding: 'utf8' });
    return entries
      .filter((name) => name.endsWith('.txt'))
      .sort()
      .map((name) => join(path, name));
  });
}

/**
 * Runs a recording against a broker of its own, which is empty. Where the machine was too slow, a run that differs is repeated with a
 * clock of half the speed.
 */
export async function runAlone(file: string, expectations: Expectations): Promise<RecordingResult> {
  for (let run = 1; ; run += 1) {
    const result = await runOnce(file, expectations, createSlowClock(2 ** (run - 1)));
    const isWrong = result.blocks.some(({ verdict }) => ['differs', 'agrees though listed'].includes(verdict.kind));
    if (!isWrong || run === maxRuns || hasKeptUp(result.blocks)) return result;
  }
}

/** Whether the blocks between waits came as fast as they were recorded. */
export function hasKeptUp(blocks: readonly Pick<BlockResult, 'block' | 'tookMs'>[]): boolean {
  let stretchMs = 0;
  return blocks.every(({ block, tookMs }) => {
    const command = parseCommand(block.command);
    const isWait = command.kind === 'wait' || (command.kind === 'send' && command.until !== undefined);
    stretchMs = isWait ? 0 : stretchMs + tookMs;
    return stretchMs < comparableMs;
  });
}

async function runOnce(file: string, expectations: Expectations, clock: Clock): Promise<RecordingResult> {
  const blocks = parseRecording(readFileSync(file, 'utf8'));
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerUnderTest(directory.path, needsOf(file, blocks), clock);
  const isExpectedToAgree = ({ line }: Block): boolean => {
    const { subject, reason } = expectedOf(expectations, file, line);
    return subject === undefined && reason === undefined;
  };
  const results = await runRecording(blocks, {
    clock,
    host: '127.0.0.1',
    port: isForSaslListener(file) ? broker.saslPort : broker.port,
    saslPort: broker.saslPort,
    untilTimeoutMs: (block) => (isExpectedToAgree(block) ? untilTimeoutMs : differingTimeoutMs),
  });
  return { file, blocks: results.map((result) => ({ ...result, verdict: evaluate(expectations, file, result) })) };
}

/** Recordings in this directory were sent to the listener with SASL, where they log in byte by byte. */
function isForSaslListener(file: string): boolean {
  return basename(dirname(file)) === 'sasl-listener';
}

function needsOf(file: string, blocks: readonly Block[]): BrokerNeeds {
  const logins = blocks.map(({ command }) => parseCommand(command)).filter(({ kind }) => kind === 'login');
  const isAboutSecurity = isForSaslListener(file) || basename(dirname(file)) === 'security';
  return {
    tokenKey: basename(file) === 'delegation-tokens-enabled.txt',
    security: isAboutSecurity || logins.length > 0,
    plainUsers: isForSaslListener(file) || logins.some((login) => 'mechanism' in login && login.mechanism === 'PLAIN'),
  };
}

/** Runs several recordings at a time, as each of them mostly waits; gives the results in the order of the files. */
export async function* runSeveral(
  files: readonly string[],
  expectations: Expectations,
  atOnce: number,
): AsyncGenerator<RecordingResult> {
  const results = files.map((file) => ({ file, ...Promise.withResolvers<RecordingResult>() }));
  const rest = results.values();
  const work = async (): Promise<void> => {
    for (const { file, resolve, reject } of rest) await runAlone(file, expectations).then(resolve, reject);
  };
  for (let workers = 0; workers < atOnce; workers += 1) void work();
  // A failure is reported when its turn comes.
  for (const { promise } of results) promise.catch(() => {});
  for (const { promise } of results) yield await promise;
}
