import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort } from '@streambus-testing/harness';

/** A result of a query: the labels of a series, and its value. */
interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

/** A real Prometheus that scrapes brokers every second. */
export interface Prometheus extends AsyncDisposable {
  query(expression: string): Promise<readonly Sample[]>;
  /** Names of the alerts that fire. */
  alerts(): Promise<readonly string[]>;
}

/** Starts Prometheus on a directory. Alerts fire without the delay that `rules` give them. */
export async function startPrometheus(
  directory: string,
  targets: readonly string[],
  rules: string,
): Promise<Prometheus> {
  await writeFile(join(directory, 'rules.yml'), rules.replaceAll(/^( *for:) .*$/gm, '$1 0s'));
  const config = {
    global: { scrape_interval: '1s', scrape_timeout: '1s', evaluation_interval: '1s' },
    rule_files: ['rules.yml'],
    scrape_configs: [{ job_name: 'streambus', static_configs: [{ targets }] }],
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
  const ended = new Promise((resolve) => child.once('close', resolve));
  const ask = async <Data>(path: string): Promise<Data> => {
    const response = await fetch(`http://127.0.0.1:${port}/api/v1/${path}`);
    const { status, data, error } = (await response.json()) as { status: string; data: Data; error?: string };
    if (status !== 'success') throw new Error(`${path}: ${error}`);
    return data;
  };
  return {
    async query(expression) {
      const data = await ask<{ readonly result: readonly Sample[] }>(`query?query=${encodeURIComponent(expression)}`);
      return data.result;
    },
    async alerts() {
      const { alerts } = await ask<{
        readonly alerts: readonly { readonly state: string; readonly labels: { readonly alertname: string } }[];
      }>('alerts');
      const firing = alerts.filter(({ state }) => state === 'firing').map(({ labels }) => labels.alertname);
      return [...new Set(firing)].sort();
    },
    [Symbol.asyncDispose]: async () => {
      child.kill('SIGKILL');
      await ended;
    },
  };
}
