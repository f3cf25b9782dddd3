// node bucket.ts HOST ACCESS_KEY_ID: serves a fake S3 on port 9000 of this host, for requests with this key.
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { s3Failure, startFakeS3 } from '@streambus/object-store/testing';

const [host, key] = process.argv.slice(2);
const fake = await startFakeS3();
fake.fault = ({ headers }) =>
  headers.authorization?.includes(`=${key}/`) ? undefined : s3Failure(403, 'AccessDenied');
const port = Number(new URL(fake.endpoint).port);
createServer((socket) => pipeline(socket, connect(port, '127.0.0.1'), socket, () => {})).listen(9000, host, () =>
  console.log('ready'),
);
