import { createSocket, type Socket } from 'node:dgram';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { makeTestDirectory } from '../../test/temporary-directory.ts';
import { createNameResolver, type ResolveName } from './resolve-name.ts';

/** A DNS server on loopback: IPv4 addresses by name; one that is `silent` never gets a response. */
class DnsServer {
  readonly #socket: Socket = createSocket('udp4');
  readonly records = new Map<string, readonly string[] | 'silent'>();
  readonly asked: string[] = [];

  async start(): Promise<string> {
    this.#socket.on('message', (query, { port, address }) => {
      const name = nameIn(query);
      this.asked.push(name);
      const record = this.records.get(name);
      if (record !== 'silent') this.#socket.send(responseTo(query, record), port, address);
    });
    await new Promise<void>((resolve) => this.#socket.bind(0, '127.0.0.1', resolve));
    return `127.0.0.1:${this.#socket.address().port}`;
  }

  stop(): void {
    this.#socket.close();
  }
}

function nameIn(query: Buffer): string {
  const labels: string[] = [];
  for (let at = 12; query[at] !== 0; at += (query[at] as number) + 1) {
    labels.push(query.toString('latin1', at + 1, at + 1 + (query[at] as number)));
  }
  return labels.join('.').toLowerCase();
}

/** RFC 1035, section 4: the question comes back, and the responses point to its name. */
function responseTo(query: Buffer, addresses: readonly string[] | undefined): Buffer {
  const questionEnd = query.indexOf(0, 12) + 5;
  const isIpv4 = query.readUInt16BE(questionEnd - 4) === 1;
  const found = isIpv4 ? (addresses ?? []) : [];
  const header = Buffer.from(query.subarray(0, 12));
  const notFound = 3;
  header.writeUInt16BE(0x8180 | (addresses === undefined ? notFound : 0), 2);
  header.writeUInt16BE(found.length, 6);
  header.writeUInt32BE(0, 8);
  const records = found.map((address) =>
    Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...address.split('.').map(Number)]),
  );
  return Buffer.concat([header, query.subarray(12, questionEnd), ...records]);
}

describe('a name', () => {
  const dns = new DnsServer();
  const system: string[] = [];
  let resolve: ResolveName;

  beforeEach(async () => {
    const directory = makeTestDirectory();
    const [hostsFile, resolverFile] = [join(directory, 'hosts'), join(directory, 'resolv.conf')];
    writeFileSync(hostsFile, '127.0.0.7 listed\n');
    writeFileSync(resolverFile, 'search pods.test\n');
    resolve = createNameResolver({
      hostsFile,
      resolverFile,
      servers: [await dns.start()],
      system: async (host) => {
        system.push(host);
        return ['127.0.0.9'];
      },
    });
  });
  afterEach(() => {
    dns.stop();
  });

  it('is found in the hosts file, by DNS with its search list, or else by the system; one without a response delays no other', async () => {
    dns.records.set('broker-1.pods.test', ['127.0.0.1', '127.0.0.2']);
    for (const name of ['a', 'b', 'c', 'd', 'e']) dns.records.set(`${name}.pods.test`, 'silent');
    const silent = ['a', 'b', 'c', 'd', 'e'].map((name) => resolve(name).catch(() => 'aborted'));
    expect(await resolve('listed')).toEqual(['127.0.0.7']);
    expect(await resolve('broker-1')).toEqual(['127.0.0.1', '127.0.0.2']);
    expect(system).toEqual([]);
    expect(await resolve('printer')).toEqual(['127.0.0.9']);
    expect(dns.asked).toContain('printer');
    expect(system).toEqual(['printer']);
    expect(await Promise.race([...silent, Promise.resolve('under way')])).toBe('under way');
  });
});
