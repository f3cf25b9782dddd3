import type { LogFields, Logger } from '../base/logger.ts';

/** A recorded log line. */
export interface LogLine {
  readonly level: 'debug' | 'info' | 'warn' | 'error';
  readonly message: string;
  /** The fields of the line and of its logger; those of the line take precedence. */
  readonly fields: LogFields;
}

/** A logger that records its lines. */
export interface RecordingLogger extends Logger {
  /** All lines of this logger and its children, oldest first. */
  readonly lines: readonly LogLine[];
}

/** Creates a {@link RecordingLogger}. */
export function createRecordingLogger(): RecordingLogger {
  return recordInto([], {});
}

function recordInto(lines: LogLine[], parentFields: LogFields): RecordingLogger {
  const at =
    (level: LogLine['level']) =>
    (fields: LogFields, message: string): void => {
      lines.push({ level, message, fields: { ...parentFields, ...fields } });
    };
  return {
    lines,
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    child: (fields) => recordInto(lines, { ...parentFields, ...fields }),
  };
}
