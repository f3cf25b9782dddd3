/** A promise that knows whether the application waits for it. `await` calls `then` only on a subclass of `Promise`. */
export class WatchedPromise extends Promise<void> {
  readonly #awaited = Promise.withResolvers<void>();

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  static of(source: Promise<void>): WatchedPromise {
    return new WatchedPromise((resolve, reject) => void source.then(resolve, reject));
  }

  /** Resolves at the first `await`, `then`, `catch` or `finally`. It is static, so that applications do not see it. */
  static awaited(promise: WatchedPromise): Promise<void> {
    return promise.#awaited.promise;
  }

  // biome-ignore lint/suspicious/noThenProperty: it is a promise.
  override then<Fulfilled = void, Rejected = never>(
    onFulfilled?: ((value: undefined) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.#awaited.resolve();
    return super.then(onFulfilled as (() => Fulfilled) | undefined, onRejected);
  }
}
