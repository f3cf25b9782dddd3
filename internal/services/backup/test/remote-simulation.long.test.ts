process.env['BACKUP_SEEDS'] ??= '500';
await import('./remote-simulation.test.ts');
