// Installs what is missing, and builds nothing.
import { exitLike, install } from './toolchain.mjs';

const notReady = await install();
if (notReady !== undefined) exitLike(notReady);
