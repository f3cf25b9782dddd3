/** A broker is there, and does not accept how the command connects. The message begins with its address. */
export class AccessError extends Error {
  override readonly name = 'AccessError';
}
