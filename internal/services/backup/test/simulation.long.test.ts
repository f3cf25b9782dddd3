process.env['BACKUP_SEEDS'] ??= '500';
await import('./simulation.test.ts');
