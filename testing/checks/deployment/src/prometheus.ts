import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort, watchChild } from '@streambus-testing/harness';
import { startMetricsRelay } from './metrics-relay.ts';

/** A result of a query: the labels of a series, and its value. */
interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

/** An alert that fires. */
export interface Alert {
  readonly labels: Readonly<Record<string, string>> & { readonly alertname: string };
  readonly annotations: { readonly summary: string; readonly action: string };
}

/** A real Prometheus that scrapes brokers every second. */
export interface Prometheus extends AsyncDisposable {
  query(expression: string): Promise<readonly Sample[]>;
  firing(): Promise<readonly Alert[]>;
  /** Names of the alerts that fire. */
  alerts(): Promise<readonly string[]>;
}

/** Starts Prometheus on a directory. */
export async function startPrometheus(
  directory: string,
  targets: readonly string[],
  rules: string,
): Promise<Prometheus> {
  await using cleanup = new AsyncDisposableStack();
  await writeFile(join(directory, 'rules.yml'), rules);
  const relayed = [];
  for (const instance of targets) {
    const { address } = cleanup.use(await startMetricsRelay(instance));
    relayed.push({ targets: [address], labels: { instance } });
  }
  const config = {
    global: { scrape_interval: '1s', scrape_timeout: '1s', evaluation_interval: '1s' },
    rule_files: ['rules.yml'],
    scrape_configs: [{ job_name: 'streambus', static_configs: relayed }],
  };
  await writeFile(join(directory, 'prometheus.yml'), JSON.stringify(config));
  const port = await freePort();
  const child = spawn(
    'prometheus',
    [
      `--config.file=${join(directory, 'prometheus.yml')}`,
      `--storage.tsdb.path=${join(directory, 'data')}`,
      `--web.listen-address=127.0.0.1:${port}`,
    ],
    { stdio: 'ignore' },
  );
  cleanup.defer(watchChild(child).kill);
  const ask = async <Data>(path: string): Promise<Data> => {
    const response = await fetch(`http://127.0.0.1:${port}/api/v1/${path}`);
    const { status, data, error } = (await response.json()) as { status: string; data: Data; error?: string };
    if (status !== 'success') throw new Error(`${path}: ${error}`);
    return data;
  };
  const firing = async (): Promise<readonly Alert[]> => {
    const { alerts } = await ask<{ readonly alerts: readonly (Alert & { readonly state: string })[] }>('alerts');
    return alerts.filter(({ state }) => state === 'firing');
  };
  const owned = cleanup.move();
  return {
    async query(expression) {
      const data = await ask<{ readonly result: readonly Sample[] }>(`query?query=${encodeURIComponent(expression)}`);
      return data.result;
    },
    firing,
    alerts: async () => [...new Set((await firing()).map(({ labels }) => labels.alertname))].sort(),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
