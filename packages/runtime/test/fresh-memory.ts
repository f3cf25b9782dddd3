// Files share workers, and which of them do is chance: none may see what another has done to the memory of the process.
import { forgetWarnings } from '../src/base/warnings.ts';
import { resetReusedMemory } from '../src/tools/reused-memory.ts';

resetReusedMemory();
forgetWarnings();
