process.env['TEST_FULL'] = 'true';
await import('./simulated-swarm.test.ts');
