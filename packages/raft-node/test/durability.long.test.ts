process.env['RAFT_NODE_CRASH_SEEDS'] = '30';
await import('./durability.test.ts');
