process.env['RESTORE_HISTORIES'] ??= '400';
await import('./random-transactions.test.ts');
