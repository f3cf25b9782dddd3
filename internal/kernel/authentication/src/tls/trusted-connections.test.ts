import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createCa } from '@streambus/certificates';
import { Closers, type Connection, silentLogger } from '@streambus/runtime';
import {
  createNodeDisk,
  createNodeNetwork,
  createNodeTls,
  createNodeTlsServer,
  nodeClock,
} from '@streambus/runtime/node';
import { createManualClock } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openListenerTls } from './listener-tls.ts';
import { openPeerTls } from './peer-tls.ts';
import { TrustedConnections } from './trusted-connections.ts';

const nowMs = nodeClock.wallTimeMs();
const validity = { notBefore: new Date(nowMs - 60_000), notAfter: new Date(nowMs + 3_600_000) };
// With equal names, only the signature tells the CAs apart.
const [oldCa, newCa] = [createCa({ name: 'CA', validity }), createCa({ name: 'CA', validity })];
const both = oldCa.certificate + newCa.certificate;
const issue = (ca: typeof oldCa) =>
  ca.issue({ subject: 'ann', names: ['node-1'], roles: ['client', 'server'], validity });

async function listen(kind: 'clients' | 'peers') {
  const directory = mkdtempSync(join(tmpdir(), 'streambus-trust-'));
  const closers = new Closers();
  closers.add(() => rmSync(directory, { recursive: true }));
  onTestFinished(() => closers.close());
  const [sslKeystoreLocation, sslTruststoreLocation] = [join(directory, 'own.pem'), join(directory, 'ca.pem')];
  const own = issue(newCa);
  writeFileSync(sslKeystoreLocation, own.privateKey + own.certificate);
  writeFileSync(sslTruststoreLocation, both);
  const stores = { sslKeystoreLocation, sslTruststoreLocation };
  const config = { ...makeBrokerConfig({}), ...stores, sslClientAuth: 'required', peerTls: 'required' } as const;
  const [clock, meters, network] = [createManualClock(), { use: vi.fn() }, createNodeNetwork()];
  const ports = { clock, meters, disk: createNodeDisk(), logger: silentLogger, createTlsServer: createNodeTlsServer };
  const peers = kind === 'peers' ? await openPeerTls(config, ports, closers) : undefined;
  const secure = peers
    ? (raw: Connection) =>
        peers.tls.secure(raw, { role: 'server', credentials: peers.credentials(), timeoutMs: 10_000 })
    : await openListenerTls(config, { name: 'SSL', protocol: 'SSL' }, ports, closers);
  const listener = await network.listen({ host: '127.0.0.1', port: 0 }, (raw) => {
    void secure?.(raw).then(({ connection }) =>
      connection.start({ onData: (chunk) => connection.write([chunk]), onClose() {} }),
    );
  });
  closers.add(() => listener.close());
  return {
    async trust(authorities: string): Promise<void> {
      meters.use.mockClear();
      writeFileSync(sslTruststoreLocation, authorities);
      await clock.advance(2000);
      await vi.waitUntil(() => meters.use.mock.calls.length > 0, { timeout: 10_000, interval: 5 });
    },
    /** Returns a function that tells whether the connection still gets an echo. */
    async connect(ca: typeof oldCa): Promise<() => Promise<boolean>> {
      const options = { role: 'client', credentials: { ...issue(ca), authorities: both }, timeoutMs: 10_000 } as const;
      const { connection } = await createNodeTls().secure(
        await network.connect(listener.address, { timeoutMs: 10_000 }),
        options,
      );
      closers.add(() => connection.destroy());
      const closed = Promise.withResolvers<boolean>();
      let echo = Promise.withResolvers<boolean>();
      connection.start({ onData: () => echo.resolve(true), onClose: () => closed.resolve(false) });
      return () => {
        echo = Promise.withResolvers();
        connection.write([Uint8Array.of(1)]);
        return Promise.race([echo.promise, closed.promise]);
      };
    },
  };
}

it.each(['clients', 'peers'] as const)('disconnects the %s of a CA that leaves the truststore', async (kind) => {
  const { connect, trust } = await listen(kind);
  const [leaked, current] = [await connect(oldCa), await connect(newCa)];
  expect([await leaked(), await current()]).toEqual([true, true]);
  await trust(newCa.certificate);
  const later = await connect(newCa);
  expect([await leaked(), await current(), await later()]).toEqual([false, kind === 'clients', true]);
  await trust(both);
  expect(await later()).toBe(true);
});

it('refuses a handshake that began before a CA was removed', () => {
  const trusted = new TrustedConnections(silentLogger);
  trusted.trust(both);
  const track = trusted.beginHandshake();
  trusted.trust(newCa.certificate);
  const connection: Partial<Connection> = { destroy: vi.fn() };
  expect(() => track(connection as Connection)).toThrow('during the handshake');
  expect(connection.destroy).toHaveBeenCalled();
});
