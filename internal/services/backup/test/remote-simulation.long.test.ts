process.env['REMOTE_SEEDS'] ??= '200';
await import('./remote-simulation.test.ts');
