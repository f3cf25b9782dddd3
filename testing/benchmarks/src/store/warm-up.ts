const steadyWindows = 4;
const minGain = 1.05;

/**
 * Repeats a load until several windows in a row are no faster than the best before them. V8 needs tens of thousands of
 * calls to compile a path, and its compiler shares the cores with the load.
 *
 * @param measureSpeed - runs one window; higher is better
 * @param minWindows - for a speed that rises so slowly that noise can hide it
 */
export async function warmUp(
  what: string,
  measureSpeed: (window: number) => Promise<number>,
  minWindows = 0,
): Promise<void> {
  const speeds: number[] = [];
  const isSteady = (): boolean =>
    speeds.length > steadyWindows &&
    Math.max(...speeds.slice(-steadyWindows)) <= minGain * Math.max(...speeds.slice(0, -steadyWindows));
  while (speeds.length < minWindows || !isSteady()) speeds.push(await measureSpeed(speeds.length));
  console.log(`warm-up, ${what}: ${speeds.map(Math.round).join(' ')}`);
}
