import {
  type Counter,
  createCounter,
  createHistogram,
  createMeters,
  declareMetric,
  type MetricFamily,
} from '@streambus/runtime';

/** Reasons to refuse or close a connection. */
export type ConnectionRefusal =
  | 'max_connections'
  | 'max_connections_per_ip'
  | 'connection_rate'
  | 'request_too_large'
  | 'bad_request'
  | 'memory'
  | 'idle'
  | 'login'
  | 'max_logins'
  | 'login_timeout'
  | 'session_expired'
  | 'tls'
  | 'stopping';

/** The metrics of one API. Cache this object instead of looking it up for each request. */
export interface RequestMeter {
  /**
   * Counts a request that has its response (with `acks` 0: that is done).
   *
   * @param error - name of the first error code in the response: `NONE`, `NOT_LEADER_OR_FOLLOWER`
   * @param durationMs - from receiving the request until its response is passed to the socket
   */
  answered(error: string, durationMs: number, requestBytes: number, responseBytes: number): void;
}

export interface ServerMetrics {
  /** @param api - the name in the protocol: `Produce` */
  request(api: string): RequestMeter;
  readonly connectionsAccepted: Counter;
  /** Response bytes sent directly from files, without being read into memory. */
  readonly sentFileBytes: Counter;
  connectionRefused(reason: ConnectionRefusal): void;
  /** Counts an authentication. @param mechanism - undefined if the client chose no known mechanism */
  login(mechanism: string | undefined, isAccepted: boolean): void;
  /** All metrics, for the exposition. */
  readonly families: readonly MetricFamily[];
}

const requestDurationBoundsMs = [
  0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000,
];

export function createServerMetrics(): ServerMetrics {
  const requests = createRequestMetrics();
  const connectionsAccepted = createCounter();
  const sentFileBytes = createCounter();
  const refusals = createMeters(['reason'], createCounter);
  const logins = createMeters(['mechanism', 'result'], createCounter);
  return {
    request: requests.meter,
    connectionsAccepted,
    sentFileBytes,
    connectionRefused: (reason) => refusals.with(reason).add(),
    login: (mechanism = 'none', isAccepted) => logins.with(mechanism, isAccepted ? 'accepted' : 'refused').add(),
    families: [
      ...requests.families,
      declareMetric({
        type: 'counter',
        name: 'streambus_connections_accepted_total',
        help: 'Client connections accepted.',
        source: connectionsAccepted,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_sent_file_bytes_total',
        help: 'Bytes of old records sent from the page cache without reading them.',
        source: sentFileBytes,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_connections_refused_total',
        help: 'Client connections refused or closed by the broker, by reason.',
        labels: ['reason'],
        source: refusals,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_logins_total',
        help: 'Client authentications, by SASL mechanism and result (accepted, refused).',
        labels: ['mechanism', 'result'],
        source: logins,
      }),
    ],
  };
}

function createRequestMetrics(): { meter(api: string): RequestMeter; readonly families: readonly MetricFamily[] } {
  const requests = createMeters(['api', 'error'], createCounter);
  const duration = createMeters(['api'], () => createHistogram(requestDurationBoundsMs));
  const requestBytes = createMeters(['api'], createCounter);
  const responseBytes = createMeters(['api'], createCounter);
  return {
    meter(api) {
      const errors = new Map<string, Counter>();
      const ofApi = {
        duration: duration.with(api),
        request: requestBytes.with(api),
        response: responseBytes.with(api),
      };
      return {
        answered(error, durationMs, bytesIn, bytesOut) {
          let counter = errors.get(error);
          if (counter === undefined) {
            counter = requests.with(api, error);
            errors.set(error, counter);
          }
          counter.add();
          ofApi.duration.observe(durationMs);
          ofApi.request.add(bytesIn);
          ofApi.response.add(bytesOut);
        },
      };
    },
    families: [
      declareMetric({
        type: 'counter',
        name: 'streambus_requests_total',
        help: 'Requests answered, by API and error code.',
        labels: ['api', 'error'],
        source: requests,
      }),
      declareMetric({
        type: 'histogram',
        name: 'streambus_request_duration_seconds',
        help: 'Time from receiving a request until its response is passed to the socket, in seconds.',
        labels: ['api'],
        source: duration,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_request_bytes_total',
        help: 'Bytes of requests received.',
        labels: ['api'],
        source: requestBytes,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_response_bytes_total',
        help: 'Bytes of responses sent.',
        labels: ['api'],
        source: responseBytes,
      }),
    ],
  };
}
