process.env['RESTORE_HISTORIES'] ??= '250';
await import('./random-transactions.test.ts');
