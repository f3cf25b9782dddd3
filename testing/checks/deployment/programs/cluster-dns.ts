// A DNS server (RFC 1035) for the A or AAAA records in a JSON file, which it reads for each query. It ends with its stdin.
import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';

const [address = '', file = ''] = process.argv.slice(2);
const headerBytes = 12;
/** The records have the family of the server's address. IPv6 addresses must have all eight groups. */
const { transport, type, bytesOf } = isIPv6(address)
  ? ({
      transport: 'udp6',
      type: 28,
      bytesOf: (ip: string) => ip.split(':').flatMap((group) => [...Buffer.from(group.padStart(4, '0'), 'hex')]),
    } as const)
  : ({ transport: 'udp4', type: 1, bytesOf: (ip: string) => ip.split('.').map(Number) } as const);
/** A pointer to the name in the question, the type, class IN, no TTL, and the data with its length. */
const recordOf = (data: readonly number[]) =>
  Buffer.from([0xc0, 12, 0, type, 0, 1, 0, 0, 0, 0, 0, data.length, ...data]);

const socket = createSocket(transport, (query, sender) => {
  const labels: string[] = [];
  let end = headerBytes;
  for (let length = query.readUInt8(end++); length > 0; length = query.readUInt8(end++)) {
    labels.push(query.toString('latin1', end, end + length));
    end += length;
  }
  const records = JSON.parse(readFileSync(file, 'utf8')) as readonly (readonly [name: string, ip: string])[];
  const found = records.filter(([name]) => name === labels.join('.').toLowerCase());
  const answers = query.readUInt16BE(end) === type ? found : [];
  const head = Buffer.from(query.subarray(0, end + 4)).fill(0, 6, headerBytes);
  // An authoritative response, with NXDOMAIN for an unknown name.
  head.writeUInt16BE(found.length === 0 ? 0x8583 : 0x8580, 2);
  head.writeUInt16BE(answers.length, 6);
  const body = answers.map(([, ip]) => recordOf(bytesOf(ip)));
  socket.send([head, ...body], sender.port, sender.address);
});
socket.bind(53, address, () => console.log('listening'));
process.stdin.resume().on('end', () => socket.close());
