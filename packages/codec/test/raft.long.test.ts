process.env['TEST_FULL'] = 'true';
await import('./raft.test.ts');
await import('./raft-schema.test.ts');
