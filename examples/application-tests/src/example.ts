/** A test of an application, which fails for an application with a bug. */
export interface Example<Application, Brokers> {
  /** The behavior that the test requires. */
  readonly title: string;
  readonly right: Application;
  /** The same with a typical bug. */
  readonly wrong: Application;
  /** The body of the test. */
  check(brokers: Brokers, application: Application): Promise<void>;
}

/** A test as its runner takes it. */
export interface RunnableExample<Brokers> {
  readonly title: string;
  /** Tests the application. */
  passes(brokers: Brokers): Promise<void>;
  /** Tests the one with the bug; rejects with an `AssertionError`. */
  fails(brokers: Brokers): Promise<void>;
}

/** Declares an example. */
export function example<Application, Brokers>({
  title,
  right,
  wrong,
  check,
}: Example<Application, Brokers>): RunnableExample<Brokers> {
  return { title, passes: (brokers) => check(brokers, right), fails: (brokers) => check(brokers, wrong) };
}
