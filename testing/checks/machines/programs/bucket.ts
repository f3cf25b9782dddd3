// node bucket.ts HOST: serves a fake S3 on port 9000 of this host.
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { startFakeS3 } from '@streambus/object-store/testing';

const port = Number(new URL((await startFakeS3()).endpoint).port);
const relay = createServer((socket) => pipeline(socket, connect(port, '127.0.0.1'), socket, () => {}));
relay.listen(9000, process.argv[2], () => console.log('ready'));
