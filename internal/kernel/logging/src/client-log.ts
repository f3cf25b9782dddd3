import { type Clock, isError, type LogFields, type Logger, StreamBusError, type Timer } from '@streambus/runtime';

/** Interval at which repeated lines are reported. */
const periodMs = 60_000;
/** Limit of the lines of one kind, about different subjects, within a period. */
const maxSubjectsPerPeriod = 10;
/** Limit of the subjects of one kind that are remembered. */
const maxSubjects = 1000;
/** Limit of the characters of one field. */
const maxTextLength = 300;
/** Limit of the kinds of lines that are counted separately. */
const maxKinds = 200;

type Level = 'info' | 'warn' | 'error';

/** Lines that differ only in their subject and in numbers. */
interface Kind {
  readonly subjects: Set<string>;
  writtenInPeriod: number;
  repeated: number;
  /** Writes the last suppressed line, with further fields. */
  write: (more: LogFields) => void;
}

/** A rate-limited logger for lines that clients can cause. */
export interface ClientLog {
  readonly logger: Logger;
  /** Reports the suppressed lines and stops the timer. */
  close(): void;
}

/**
 * Creates a logger for lines that clients can cause, so that a client that fails in a loop does not fill the log. The
 * first line about a subject (the address of a client, a topic) is written at once. Repetitions are counted, and
 * reported once a minute in one line with their number in `repeated`. Debug lines are not limited.
 *
 * An error with a code is a response to the client, not a fault of the broker: its line has the reason and no stack
 * trace.
 */
export function createClientLog(logger: Logger, clock: Pick<Clock, 'setTimer'>): ClientLog {
  const kinds = new Map<string, Kind>();
  let timer: Timer | undefined;

  const report = (): void => {
    for (const [key, kind] of kinds) {
      if (kind.repeated === 0) kinds.delete(key);
      else kind.write({ repeated: kind.repeated });
      kind.repeated = 0;
      kind.writtenInPeriod = 0;
    }
    timer = kinds.size === 0 ? undefined : clock.setTimer(periodMs, report);
  };

  const kindOf = (level: Level, message: string, fields: LogFields): Kind => {
    const key = `${level} ${shapeOf(message)} ${reasonOf(fields)}`;
    const known = kinds.get(key) ?? (kinds.size < maxKinds ? undefined : kinds.get(level));
    if (known !== undefined) return known;
    const kind: Kind = { subjects: new Set(), writtenInPeriod: 0, repeated: 0, write: () => {} };
    kinds.set(kinds.size < maxKinds ? key : level, kind);
    timer ??= clock.setTimer(periodMs, report);
    return kind;
  };

  const make = (target: Logger, context: LogFields): Logger => {
    const say = (level: Level) => (fields: LogFields, message: string) => {
      const kind = kindOf(level, message, fields);
      const subject = subjectOf({ ...context, ...fields });
      if (kind.writtenInPeriod < maxSubjectsPerPeriod && !kind.subjects.has(subject)) {
        if (kind.subjects.size < maxSubjects) kind.subjects.add(subject);
        kind.writtenInPeriod += 1;
        target[level](shownFields(fields), message);
        return;
      }
      kind.repeated += 1;
      kind.write = (more) => target[level]({ ...shownFields(fields), ...more }, message);
    };
    return {
      debug: (fields, message) => target.debug(fields, message),
      info: say('info'),
      warn: say('warn'),
      error: say('error'),
      child: (fields) => make(target.child(fields), { ...context, ...fields }),
    };
  };

  return {
    logger: make(logger, {}),
    close() {
      timer?.cancel();
      report();
      timer?.cancel();
    },
  };
}

/** The text without the parts that vary: numbers and quoted values. */
function shapeOf(text: string): string {
  return text.replace(/"[^"]*"|[0-9]+/g, '#').slice(0, 200);
}

function reasonOf({ err }: LogFields): string {
  if (err instanceof StreamBusError) return err.code;
  return isError(err) ? `${err.name} ${shapeOf(err.message)}` : '';
}

/**
 * The subject of a line: its string fields and numeric ids. A client is identified by its host, because its port
 * changes.
 */
function subjectOf(fields: LogFields): string {
  const parts = Object.entries(fields).flatMap(([name, value]) => {
    if (name === 'client') return [String(value).replace(/:[0-9]+$/, '')];
    return typeof value === 'string' || name === 'partition' || name === 'peer' ? [`${name}=${value}`] : [];
  });
  return parts.join(' ').slice(0, 500);
}

/** Truncates fields, because a name from a client can be as long as a whole request. */
function shownFields({ err, ...fields }: LogFields): LogFields {
  const shown = Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, shortened(value)]));
  if (err instanceof StreamBusError) return { ...shown, code: err.code, reason: shortened(err.message) };
  return err === undefined ? shown : { ...shown, err };
}

function shortened(value: unknown): unknown {
  return typeof value === 'string' && value.length > maxTextLength ? `${value.slice(0, maxTextLength)}…` : value;
}
