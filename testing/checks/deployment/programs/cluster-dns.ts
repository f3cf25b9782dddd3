// A DNS server (RFC 1035) for the A records in a JSON file, which it reads for each query. It ends with its stdin.
import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';

const [address = '', file = ''] = process.argv.slice(2);
const headerBytes = 12;
const typeA = 1;
/** A pointer to the name in the question, type A, class IN, no TTL, and four bytes of data. */
const recordHead = Buffer.from('c00c00010001000000000004', 'hex');

const socket = createSocket('udp4', (query, sender) => {
  const labels: string[] = [];
  let end = headerBytes;
  for (let length = query.readUInt8(end++); length > 0; length = query.readUInt8(end++)) {
    labels.push(query.toString('latin1', end, end + length));
    end += length;
  }
  const records = JSON.parse(readFileSync(file, 'utf8')) as readonly (readonly [name: string, ip: string])[];
  const found = records.filter(([name]) => name === labels.join('.').toLowerCase());
  const answers = query.readUInt16BE(end) === typeA ? found : [];
  const head = Buffer.from(query.subarray(0, end + 4)).fill(0, 6, headerBytes);
  // An authoritative response, with NXDOMAIN for an unknown name.
  head.writeUInt16BE(found.length === 0 ? 0x8583 : 0x8580, 2);
  head.writeUInt16BE(answers.length, 6);
  const body = answers.flatMap(([, ip]) => [recordHead, Buffer.from(ip.split('.').map(Number))]);
  socket.send([head, ...body], sender.port, sender.address);
});
socket.bind(53, address, () => console.log('listening'));
process.stdin.resume().on('end', () => socket.close());
