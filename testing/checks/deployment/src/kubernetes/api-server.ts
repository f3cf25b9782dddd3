import { spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort, makeTemporaryDirectory } from '@streambus-testing/harness';
import { vi } from 'vitest';
import { repositoryPath } from '../repository-files.ts';
import { watchProcess } from '../watch-process.ts';
import { outputOf } from './output-of.ts';

/** A real kube-apiserver on loopback, without nodes or controllers. Command lines are split at spaces. */
export interface ApiServer extends AsyncDisposable {
  readonly address: string;
  readonly caFile: string;
  /** Warnings fail it too, which is how a workload that violates a pod security policy is reported. */
  kubectl(line: string, input?: string | object): Promise<string>;
  helm(line: string, values?: object): Promise<string>;
}

export async function startApiServer(): Promise<ApiServer> {
  await using stack = new AsyncDisposableStack();
  const { path } = stack.use(await makeTemporaryDirectory());
  const start = (name: string, flags: Readonly<Record<string, string | number>>) => {
    const parameters = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    return stack.use(watchProcess(spawn(name, parameters, { cwd: path })));
  };
  const [etcdUrl, peerUrl] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
  const port = await freePort();
  const [address, caFile, token] = [`127.0.0.1:${port}`, join(path, 'apiserver.crt'), randomUUID()];
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  await writeFile(join(path, 'accounts.key'), privateKey.export({ type: 'sec1', format: 'pem' }));
  await writeFile(join(path, 'tokens.csv'), `${token},test,test,system:masters\n`);
  const kubeconfig = join(path, 'kubeconfig');
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server: `https://${address}`, 'certificate-authority': caFile } }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    'current-context': 'test',
  };
  await writeFile(kubeconfig, JSON.stringify(config), { mode: 0o600 });

  await start('etcd', {
    'listen-client-urls': etcdUrl,
    'advertise-client-urls': etcdUrl,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    'initial-cluster': `default=${peerUrl}`,
  }).line(/ready to serve client requests/);
  await start('kube-apiserver', {
    'etcd-servers': etcdUrl,
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'endpoint-reconciler-type': 'none',
    'secure-port': port,
    'cert-dir': path,
    'token-auth-file': 'tokens.csv',
    'authorization-mode': 'RBAC',
    'service-account-issuer': `https://${address}`,
    'service-account-key-file': 'accounts.key',
    'service-account-signing-key-file': 'accounts.key',
    'service-cluster-ip-range': '10.96.0.0/16',
    // No controller creates default accounts, or removes the finalizers of claims.
    'disable-admission-plugins': 'ServiceAccount,StorageObjectInUseProtection',
  }).line(/Serving securely/);

  const run = (name: string, line: string, input: string | object = '') =>
    outputOf(name, ['--kubeconfig', kubeconfig, ...line.split(' ')], {
      cwd: repositoryPath(''),
      // HELM_KUBEAPISERVER would override the kubeconfig.
      environment: { HOME: path, HELM_KUBEAPISERVER: '' },
      input: typeof input === 'string' ? input : JSON.stringify(input),
    });
  await vi.waitFor(() => run('kubectl', 'get --raw /readyz'), { timeout: 120_000, interval: 1000 });
  // A controller would publish it in every namespace, shortly after that was created.
  await run('kubectl', 'wait --for create namespace/default');
  await run('kubectl', `create configmap kube-root-ca.crt --namespace default --from-file ca.crt=${caFile}`);
  const running = stack.move();
  return {
    address,
    caFile,
    kubectl: (line, input) => run('kubectl', `--warnings-as-errors ${line}`, input),
    helm: (line, values) => run('helm', line, values),
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}
