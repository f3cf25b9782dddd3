import { z } from 'zod';

/** The body of every error response. */
export const failure = z.object({
  error: z.object({
    /** The name of an error of the Kafka protocol, or one of the console's own. */
    code: z.string(),
    message: z.string(),
  }),
});
export type Failure = z.infer<typeof failure>;

/** The user of the console. */
export const session = z.object({
  /** The broker that serves the console; null before a login. */
  broker: z.object({ version: z.string(), clusterId: z.string(), brokerId: z.number() }).nullable(),
  /** `User:alice`; null: a login is required. */
  user: z.string().nullable(),
  /** Whether users log in at this console, or can do so to have other permissions. */
  hasLogin: z.boolean(),
  /** Whether the console needs no login where the browser reaches the broker as `localhost`. */
  isOpenAtLocalhost: z.boolean(),
});
export type Session = z.infer<typeof session>;

export const login = z.object({ user: z.string().min(1), password: z.string().min(1) });
