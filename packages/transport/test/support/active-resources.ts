/** Notes what keeps this process alive. The returned function lists what has been added since and not released. */
export function watchActiveResources(): () => Promise<readonly string[]> {
  // Node opens it when the first socket is destroyed, and keeps it.
  void process.stderr;
  const before = process.getActiveResourcesInfo();
  return async () => {
    // Closed handles leave the list at the end of an event-loop turn; open timers, sockets and listeners stay.
    for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
    const rest = [...before];
    return process.getActiveResourcesInfo().filter((resource) => {
      const at = rest.indexOf(resource);
      if (at >= 0) rest.splice(at, 1);
      return at < 0;
    });
  };
}
