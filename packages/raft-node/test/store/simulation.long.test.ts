process.env['RAFT_NODE_SEEDS'] ??= '500';
await import('./simulation.test.ts');
