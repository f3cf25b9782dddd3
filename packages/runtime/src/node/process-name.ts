/** The host name and the process id, such as `web-3:4711`. They tell an operator where to look for a process. */
export function processName(): string {
  try {
    return `${process.getBuiltinModule('node:os').hostname()}:${process.pid}`;
  } catch {
    // Deno needs a permission for the host name.
    return `unknown:${process.pid}`;
  }
}
