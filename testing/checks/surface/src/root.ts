import { fileURLToPath } from 'node:url';

/** The directory of the repository. */
export const root: string = fileURLToPath(new URL('../../../..', import.meta.url));

/** The list of what users were promised. */
export const listFile: string = fileURLToPath(new URL('../surface.txt', import.meta.url));
