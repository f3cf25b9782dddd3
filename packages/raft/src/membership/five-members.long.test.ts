process.env['RAFT_MEMBERS'] = '5';
await import('./membership.test.ts');
await import('./quorums.test.ts');
