// A relay in a process of its own: node service.ts DATABASE_URL BOOTSTRAP TABLE [TIMEOUT_MS]. It prints a line for each
// acknowledged record.
import { connect } from '@streambus/client';
import pg from 'pg';
import { createOutbox } from '../../src/index.ts';

const [connectionString, bootstrap = '', table, timeoutMs = '30000'] = process.argv.slice(2);
const cluster = connect(bootstrap);
createOutbox({ table }).relay({
  pool: new pg.Pool({ connectionString }),
  cluster: {
    ...cluster,
    send: (topic, record, options) => cluster.send(topic, record, options).then(() => console.log('sent')),
  },
  pollIntervalMs: 20,
  databaseTimeoutMs: Number(timeoutMs),
  onError: (error) => console.error(error.message),
});
process.stdin.on('end', () => process.exit()).resume();
