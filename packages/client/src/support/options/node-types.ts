/** `Buffer` in programs that have the type definitions of Node.js, and `Uint8Array` in others. */
export type Bytes = typeof globalThis extends { Buffer: { isBuffer(value: unknown): value is infer Found } }
  ? Found
  : Uint8Array;

/** `AbortSignal` in programs that have its type definition, and otherwise the subset of it that this package uses. */
export type Signal = typeof globalThis extends { AbortSignal: { readonly prototype: infer Found } }
  ? Found
  : { readonly aborted: boolean };

/** A certificate or key in PEM, or several. */
type Pem = string | Bytes | (string | Bytes)[];

/** Options of Node's `tls.connect`. */
export interface ShareTlsOptions {
  /** The certificate authorities (CAs) that sign the brokers' certificates. Default: Node's built-in CAs. */
  readonly ca?: Pem;
  /** The certificate of this program, if the brokers ask for one. */
  readonly cert?: Pem;
  readonly key?: Pem;
}
