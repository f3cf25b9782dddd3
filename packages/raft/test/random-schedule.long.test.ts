process.env['RAFT_SCHEDULES'] = '5000';
process.env['RAFT_SCHEDULE_SEED'] = process.env['TEST_SEED'] ?? '0';
await import('./random-schedule.test.ts');
