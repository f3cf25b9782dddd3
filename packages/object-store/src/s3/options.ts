import { defineOptions, type OptionsReader, type WithDefaults } from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalidArgument } from '../store/errors.ts';

/** Options of an S3 bucket. */
export interface S3Options {
  readonly bucket: string;
  /** The prefix of all keys, without leading or trailing slash. Default: none. */
  readonly prefix?: string;
  /**
   * Default: `AWS_REGION` or `AWS_DEFAULT_REGION`, otherwise `us-east-1`. The region of a bucket on AWS is corrected
   * automatically.
   */
  readonly region?: string;
  /**
   * The address of a compatible store, such as `https://minio.example:9000`. Default: `AWS_ENDPOINT_URL_S3` or
   * `AWS_ENDPOINT_URL`, otherwise AWS.
   */
  readonly endpoint?: string;
  /**
   * Whether the bucket is named in the path or in the host name of the URL. Default: in the path for compatible stores
   * and for buckets with a dot in their name, otherwise in the host name.
   */
  readonly addressing?: 'path' | 'host';
  /**
   * Takes the credentials of the machine's role from the metadata service at this address, such as
   * `http://169.254.169.254`. Without it that service is never contacted. Default: environment, web identity, profile
   * or container; see the README.
   */
  readonly instanceEndpoint?: string;
  /** The idle timeout: a request is retried when nothing was sent or received for this long. Default 30,000. */
  readonly silenceMs?: number;
  /**
   * The maximum attempts of a request with transient errors, 1 or more. Default 6, which takes up to 15 s with backoff.
   */
  readonly maxAttempts?: number;
  /** Default 16. */
  readonly maxConnections?: number;
}

export const readS3Options: OptionsReader<
  S3Options,
  WithDefaults<S3Options, 'region' | 'endpoint' | 'addressing' | 'instanceEndpoint'>
> = defineOptions(
  'openS3Store',
  () =>
    z.object({
      bucket: z.string(),
      prefix: z._default(z.string(), ''),
      region: z.optional(z.string()),
      endpoint: z.optional(z.string()),
      addressing: z.optional(z.enum(['path', 'host'])),
      instanceEndpoint: z.optional(z.string()),
      silenceMs: z._default(z.int().check(z.gte(1), z.lte(2 ** 31 - 1)), 30_000),
      maxAttempts: z._default(z.union([z.int().check(z.gte(1)), z.literal(Number.POSITIVE_INFINITY)]), 6),
      maxConnections: z._default(z.union([z.int().check(z.gte(1)), z.literal(Number.POSITIVE_INFINITY)]), 16),
    }),
  invalidArgument,
);
