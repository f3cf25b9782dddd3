/**
 * Appends the batches of each connection in request order, although they are validated in parallel. A client has
 * several requests in flight, and each must be appended after the previous one.
 */
export class AppendOrder {
  /** For each connection with a waiting request: resolves when its latest request has been appended. */
  readonly #latest = new WeakMap<AbortSignal, Promise<void>>();

  /**
   * Appends once the batches are checked and all earlier requests of the connection are appended; at once if that is the case.
   *
   * @param connection - the signal that all requests of one connection share
   * @param append - the next request starts when this has returned
   * @param respond - the next request does not wait for this
   */
  run<Checked, Appended, Result>(
    connection: AbortSignal,
    checked: Checked | Promise<Checked>,
    append: (checked: Checked) => Appended | Promise<Appended>,
    respond: (appended: Appended) => Result | Promise<Result>,
  ): Result | Promise<Result> {
    const earlier = this.#latest.get(connection);
    let appended: Appended | Promise<Appended>;
    if (earlier === undefined && !(checked instanceof Promise)) {
      appended = append(checked);
      if (!(appended instanceof Promise)) return respond(appended);
    } else {
      appended = Promise.all([checked, earlier]).then(([ready]) => append(ready));
    }
    const result = appended.then(respond);
    const done = (): void => {
      if (this.#latest.get(connection) === latest) this.#latest.delete(connection);
    };
    const latest = appended.then(done, done);
    this.#latest.set(connection, latest);
    return result;
  }
}
