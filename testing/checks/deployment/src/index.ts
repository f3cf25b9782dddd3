export { buildUnderTest, runCommand, runUntilDone } from './build-under-test.ts';
export { dashboardQueries } from './dashboard.ts';
export { LocalContainers } from './local-containers.ts';
export { documentsOf, readRepositoryFile } from './repository-files.ts';
export { watchAlerts } from './watch-alerts.ts';
