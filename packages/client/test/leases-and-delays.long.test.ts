process.env['CLIENT_FAULT_SEEDS'] ??= '15';
await import('./leases-and-delays.test.ts');
