import { type ReadonlySignal, signal } from '@preact/signals';
import type { Session } from '@streambus/console/schemas';
import { findOtherConsoles } from '../api/brokers.ts';
import { get, onLoginRequired, send, setBrokerId } from '../api/request.ts';
import { countUnread } from '../api/resource.ts';

const known = signal<Session | undefined>(undefined);

/** The current user's session; undefined until the broker has responded. */
export const session: ReadonlySignal<Session | undefined> = known;

/** Asks the broker who the user is. @throws ApiError */
export async function openSession(): Promise<void> {
  begin(await countUnread(get<Session>('/session')));
}

/** @throws ApiError for a wrong user or password */
export async function logIn(user: string, password: string): Promise<void> {
  begin(await send<Session>('POST', '/session', { user, password }));
}

function begin(opened: Session): void {
  known.value = opened;
  if (opened.broker === null) return;
  setBrokerId(opened.broker.brokerId);
  void findOtherConsoles();
}

export async function logOut(): Promise<void> {
  await send('DELETE', '/session');
  await openSession();
}

// A session ends when it expires, and when the broker restarts.
onLoginRequired(() => void openSession().catch(() => {}));
