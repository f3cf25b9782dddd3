/**
 * Like `process.exit`, which waits for the threads of Node's pool, and so for as long as a network file system hangs.
 * With a file operation outstanding, the process replaces itself by a program that only exits: that ends its threads.
 */
export function exitProcess(code: number): never {
  // The last listener, so that the others have run.
  process.once('exit', () => {
    const canReplace = process.platform === 'linux' && !('deno' in process.versions || 'bun' in process.versions);
    if (!canReplace || process.permission !== undefined) return;
    if (!process.getActiveResourcesInfo().some((name) => /^(?:FSReq|CloseReq)/.test(name))) return;
    // Unlike execPath, this link still works after Node was upgraded.
    process.execve?.('/proc/self/exe', [process.argv0, '--eval', `process.exit(${code})`], {});
  });
  return process.exit(code);
}
