import type { CliContext } from '@streambus/cli';
import type { BufferedLogger } from '@streambus/logging';
import type { PinoSink } from '@streambus/logging/pino-sink';
import { type Logger, reportIfProgrammingError, toError, withDeadline } from '@streambus/runtime';
import { type BrokerConfig, ConfigError, isWritten } from '@streambus/settings';

const drainTimeoutMs = 1000;

/** @throws ConfigError if the file cannot be written */
async function openAuditFile(path: string, process: number | undefined, logger: Logger): Promise<PinoSink> {
  const { openPinoSink } = await import('@streambus/logging/pino-sink');
  try {
    return await openPinoSink({
      format: 'json',
      colour: false,
      process,
      descriptor: path,
      onError: (err) =>
        logger.error({ err, file: path }, 'cannot write the audit log; its lines are kept and then dropped'),
    });
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    const message = `audit.log.file is ${path}, which cannot be written: ${toError(thrown).message}`;
    throw new ConfigError({ code: 'CONFIG_BAD_FILE', message });
  }
}

/** The log destination. It loads pino late, because readiness does not need it, and then writes the buffered lines. */
export class LogOutput {
  readonly #log: BufferedLogger;
  readonly #config: BrokerConfig;
  readonly #context: CliContext;
  #sink: Promise<PinoSink> | undefined;

  constructor(log: BufferedLogger, config: BrokerConfig, context: CliContext) {
    this.#log = log;
    this.#config = config;
    this.#context = context;
  }

  /** @param least - lines below it are left out; counts for the first call */
  async open(least: 'debug' | 'warn' = 'debug'): Promise<void> {
    this.#sink ??= this.#open(least);
    await this.#sink;
  }

  /** Flushes the last lines, unless their reader has stopped reading. */
  async drain(): Promise<void> {
    const sink = await this.#sink;
    if (sink === undefined) return;
    await withDeadline(sink.drain(), { clock: this.#context.clock, timeoutMs: drainTimeoutMs });
  }

  async #open(least: 'debug' | 'warn'): Promise<PinoSink> {
    const { auditLogFile, logFormat, brokerMachine, nodeId } = this.#config;
    const { stderr, environment } = this.#context;
    const isTerminal = stderr.isTTY === true;
    const { openPinoSink } = await import('@streambus/logging/pino-sink');
    const process = brokerMachine === undefined ? undefined : nodeId;
    const sink = await openPinoSink({
      format: logFormat === 'auto' ? (isTerminal ? 'pretty' : 'json') : logFormat,
      colour: isTerminal && !environment['NO_COLOR'],
      process,
      descriptor: 2,
    });
    const audit = auditLogFile === undefined ? undefined : await openAuditFile(auditLogFile, process, this.#log.logger);
    this.#context.onExit(() => {
      sink.flush();
      audit?.flush();
    });
    this.#log.attach((line) => {
      if (audit !== undefined && line.fields['log'] === 'audit') audit.write(line);
      else if (isWritten(line.level, least)) sink.write(line);
    });
    return audit === undefined
      ? sink
      : { ...sink, drain: async () => void (await Promise.all([sink.drain(), audit.drain()])) };
  }
}
