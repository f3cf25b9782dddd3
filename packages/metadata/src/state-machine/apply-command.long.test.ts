process.env['METADATA_COMMAND_RUNS'] ??= '100';
await import('./apply-command.test.ts');
