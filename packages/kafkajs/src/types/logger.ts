import type { logLevel } from './enums.ts';

/** The fields of a log line. */
export interface LoggerEntryContent {
  readonly timestamp: string;
  readonly message: string;
  // biome-ignore lint/suspicious/noExplicitAny: applications put anything in.
  [key: string]: any;
}

/** A log line. */
export interface LogEntry {
  /** The component that wrote the line, such as `Consumer`. */
  namespace: string;
  level: logLevel;
  /** The name of the level. */
  label: string;
  log: LoggerEntryContent;
}

/** Creates the function that receives log lines. */
export type logCreator = (logLevel: logLevel) => (entry: LogEntry) => void;

export type Logger = {
  info: (message: string, extra?: object) => void;
  error: (message: string, extra?: object) => void;
  warn: (message: string, extra?: object) => void;
  debug: (message: string, extra?: object) => void;
  /** Creates a child logger for a component, optionally with its own level. */
  namespace: (namespace: string, logLevel?: logLevel) => Logger;
  setLogLevel: (logLevel: logLevel) => void;
};
