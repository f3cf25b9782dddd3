process.env['BACKUP_SEEDS'] ??= '200';
await import('./simulation.test.ts');
