import { signal } from '@preact/signals';
import type { ConsoleAddress, ConsoleList } from '@streambus/console/schemas';
import { get } from './request.ts';

/** The consoles of the other brokers, for when this one does not answer. */
export const otherConsoles = signal<readonly ConsoleAddress[]>([]);

/** Asks where the other consoles are, while the broker still answers. A user without the right to know sees none. */
export async function findOtherConsoles(): Promise<void> {
  const { consoles } = await get<ConsoleList>('/consoles').catch(() => ({ consoles: [] }));
  otherConsoles.value = consoles;
}
