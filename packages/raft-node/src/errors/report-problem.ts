import { type LogFields, type Logger, silentLogger, type WarningCode, warnOnce } from '@streambus/runtime';

/** Reports a problem that an operator must hear of. */
export type ReportProblem = (
  level: 'warn' | 'error',
  message: string,
  fields: LogFields & { code: WarningCode; err?: Error },
) => void;

/** Writes problems to the log. Without a logger they become process warnings. */
export function createProblemReport(logger: Logger, nodeId: number, clusterId: string): ReportProblem {
  return (level, message, fields) => {
    if (logger !== silentLogger) logger[level](fields, message);
    else
      warnOnce(
        `node ${nodeId} of cluster "${clusterId}": ${message}${fields.err ? `: ${fields.err.message}` : ''}`,
        fields.code,
      );
  };
}
