import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { vi } from 'vitest';
import { rulesUnderTest } from './build-under-test.ts';
import { type Alert, type Prometheus, startPrometheus } from './prometheus.ts';
import { scaleRules } from './scale-rules.ts';

const polling = { timeout: 90_000, interval: 250 };

/** A Prometheus with the shipped alerts. */
export interface AlertWatch extends Prometheus {
  /** Waits until an alert with this name and these labels fires, and returns it. */
  fired(name: string, labels?: Readonly<Record<string, string>>): Promise<Alert>;
  /** Waits until no such alert fires. */
  resolved(name: string, labels?: Readonly<Record<string, string>>): Promise<void>;
}

/**
 * Starts Prometheus with the shipped rules, and resolves when it has scraped each broker.
 *
 * @param brokers - their admin listeners must have neither TLS nor a login for metrics
 * @param speed - see {@link scaleRules}; by default a minute of the rules takes a second
 */
export async function watchAlerts(brokers: readonly { readonly adminUrl: string }[], speed = 60): Promise<AlertWatch> {
  await using cleanup = new AsyncDisposableStack();
  const directory = cleanup.use(await makeTemporaryDirectory());
  const targets = brokers.map(({ adminUrl }) => new URL(adminUrl).host);
  const prometheus = cleanup.use(await startPrometheus(directory.path, targets, scaleRules(rulesUnderTest(), speed)));
  await vi.waitFor(async () => {
    const { length } = await prometheus.query('max_over_time(up[1h]) == 1');
    if (length < targets.length) throw new Error(`Prometheus has scraped ${length} of ${targets.join(', ')}`);
  }, polling);
  const find = async (alertname: string, labels: Readonly<Record<string, string>>): Promise<Alert | undefined> => {
    const wanted = Object.entries({ ...labels, alertname });
    return (await prometheus.firing()).find((alert) => wanted.every(([key, value]) => alert.labels[key] === value));
  };
  const owned = cleanup.move();
  return {
    ...prometheus,
    fired: (name, labels = {}) =>
      vi.waitFor(async () => {
        const alert = await find(name, labels);
        if (alert !== undefined) return alert;
        const others = (await prometheus.alerts()).join(', ') || 'none';
        throw new Error(`the alert ${name} ${JSON.stringify(labels)} does not fire; firing: ${others}`);
      }, polling),
    resolved: (name, labels = {}) =>
      vi.waitFor(async () => {
        const alert = await find(name, labels);
        if (alert !== undefined) throw new Error(`the alert ${name} still fires: ${alert.annotations.summary}`);
      }, polling),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
