process.env['SWARM_SEEDS'] = '200';
process.env['SWARM_FIRST_SEED'] = process.env['TEST_SEED'] ?? '1';
await import('./simulated-swarm.test.ts');
