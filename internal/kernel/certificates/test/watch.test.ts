import { expect, it } from 'vitest';
import { createCa, type StoredCredentials, watchCredentials } from '../src/index.ts';

const validity = { notBefore: new Date('2026-01-01T00:00:00Z'), notAfter: new Date('2055-01-01T00:00:00Z') };
const ca = createCa({ name: 'Orders', validity });

function issue(): string {
  const issued = ca.issue({ subject: 'broker-1', names: [], roles: ['server'], validity });
  return issued.privateKey + issued.certificate;
}

it('files that change are used once they are complete, and broken ones are reported once', async () => {
  const files = new Map([
    ['/own.pem', issue()],
    ['/trust.pem', ca.certificate],
  ]);
  const seen: (StoredCredentials | string)[] = [];
  const looks: (() => void)[] = [];
  const watch = await watchCredentials(
    {
      keyStore: { from: { path: '/own.pem' }, settings: { from: 'ssl.keystore.location' } },
      trustStore: { from: { path: '/trust.pem' }, settings: { from: 'ssl.truststore.location' } },
    },
    {
      readFile: async (path) =>
        Buffer.from(files.get(path) ?? (await Promise.reject(new Error('there is no such file')))),
      clock: {
        nextTurn: queueMicrotask,
        setTimer(_, callback) {
          looks.push(callback);
          return { cancel: () => looks.splice(looks.indexOf(callback), 1) };
        },
      },
      onRenewed: (credentials) => seen.push(credentials),
      onBroken: ({ message }) => seen.push(message),
    },
  );
  const look = async (): Promise<void> => {
    looks.shift()?.();
    await expect.poll(() => looks.length).toBe(1);
  };
  const first = watch.current;
  await look();
  const renewed = issue();
  files.set('/own.pem', renewed.slice(0, 300));
  await look();
  await look();
  expect(seen).toEqual([expect.stringContaining('ssl.keystore.location=/own.pem contains no')]);
  expect(watch.current).toBe(first);
  files.set('/own.pem', renewed);
  await look();
  expect(seen.slice(1)).toEqual([watch.current]);
  expect(watch.current).not.toEqual(first);
  files.delete('/trust.pem');
  await look();
  expect(seen.at(-1)).toBe('ssl.truststore.location=/trust.pem cannot be read: there is no such file');
  files.set('/trust.pem', ca.certificate);
  await look();
  expect(seen).toHaveLength(3);
  watch.close();
  expect(looks).toEqual([]);
});
