/** The directory of a further process within the data directory of the first one. */
export const processDirectory: RegExp = /^process-(\d+)$/;

/** The entries of a data directory that commands such as `restore` create, as well as the broker. */
export const writtenByCommands: RegExp =
  /^(broker\.json|lock(\..+)?|raft(-[0-9a-f]+)?|recovered-[0-9a-f]+\.json|topics)(\.tmp)?$/;

const writtenByBrokers = /^(unsynced|high-watermarks|reserve|room|journal|orphans|remote-cache|broker-\d+)(\.tmp)?$/;

/** Whether StreamBus creates this entry of a data directory, also for `--brokers N` and `--processes N`. */
export function isDataDirectoryEntry(name: string): boolean {
  return [writtenByCommands, writtenByBrokers, processDirectory].some((names) => names.test(name));
}

/** The data directory of a machine's first process, given that of any of its processes. */
export function machineDirectoryOf(dataDir: string): string {
  const slash = dataDir.lastIndexOf('/');
  return slash > 0 && processDirectory.test(dataDir.slice(slash + 1)) ? dataDir.slice(0, slash) : dataDir;
}
