process.env['RAFT_CODEC_RUNS'] ??= '250';
await import('./raft.test.ts');
