process.env['CLIENT_FAULT_SEEDS'] ??= '60';
await import('./leases-and-delays.test.ts');
