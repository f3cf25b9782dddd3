// Installs what is missing, and builds what has changed.
import { exitLike, prepare } from './toolchain.mjs';

const notReady = await prepare();
if (notReady !== undefined) exitLike(notReady);
