/** The connection details that a client needs. */
export interface SnippetTarget {
  /** Host and port. */
  readonly bootstrap: string;
  /** Whether connections are encrypted; the CA of the broker's certificate is in `authority.pem`. */
  readonly hasTls: boolean;
  /** Whether the client shows the certificate in `client.pem`, which also has its key. */
  readonly hasCertificate: boolean;
  /** Undefined if the client does not authenticate. The password is in the environment variable `KAFKA_PASSWORD`. */
  readonly login: { readonly mechanism: SaslMechanism; readonly user: string } | undefined;
  readonly topic: string;
}

/** Mechanisms for a user and a password, the best first. */
export const saslMechanisms = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN'] as const;

/** One of {@link saslMechanisms}. */
export type SaslMechanism = (typeof saslMechanisms)[number];

/** A program that sends a record, reads the topic in a group, and prints what it gets. */
export interface Snippet {
  readonly client: string;
  /** The command that installs the client; empty if the program itself says how. */
  readonly install: string;
  /** The name of the file, so that the program can be run as it is. */
  readonly file: string;
  readonly code: (target: SnippetTarget) => string;
}

/** Joins lines, without those that are undefined. */
export function lines(...parts: readonly (string | readonly string[] | undefined)[]): string {
  return `${parts
    .flat()
    .filter((line) => line !== undefined)
    .join('\n')}\n`;
}
