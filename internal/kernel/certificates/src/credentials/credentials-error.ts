/**
 * Why a key store or trust store cannot be used.
 *
 * - `CREDENTIALS_UNREADABLE`: the file does not exist or cannot be read.
 * - `CREDENTIALS_FORMAT`: the content is in no known format, or in another one than expected.
 * - `CREDENTIALS_NO_CERTIFICATE`: there is no certificate.
 * - `CREDENTIALS_NO_KEY`: there is no private key.
 * - `CREDENTIALS_MISMATCH`: the private key belongs to none of the certificates.
 * - `CREDENTIALS_SHORT_KEY`: the private key is too short to be secure.
 * - `CREDENTIALS_NO_PASSWORD`: the store is encrypted, and no password was given.
 * - `CREDENTIALS_NO_KEY_PASSWORD`: the private key is encrypted, and no password was given.
 * - `CREDENTIALS_WRONG_PASSWORD`: the password of the store is wrong.
 * - `CREDENTIALS_WRONG_KEY_PASSWORD`: the password of the private key is wrong.
 */
export const credentialsErrorCodes = [
  'CREDENTIALS_UNREADABLE',
  'CREDENTIALS_FORMAT',
  'CREDENTIALS_NO_CERTIFICATE',
  'CREDENTIALS_NO_KEY',
  'CREDENTIALS_MISMATCH',
  'CREDENTIALS_SHORT_KEY',
  'CREDENTIALS_NO_PASSWORD',
  'CREDENTIALS_NO_KEY_PASSWORD',
  'CREDENTIALS_WRONG_PASSWORD',
  'CREDENTIALS_WRONG_KEY_PASSWORD',
] as const;

/** One of {@link credentialsErrorCodes}. */
export type CredentialsErrorCode = (typeof credentialsErrorCodes)[number];

/** An unusable store. The message says what is wrong with it, and contains neither keys nor passwords. */
export class CredentialsError extends Error {
  override readonly name = 'CredentialsError';
  readonly code: CredentialsErrorCode;

  constructor(code: CredentialsErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
