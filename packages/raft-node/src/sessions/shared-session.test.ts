import { describe, expect, it } from 'vitest';
import type { Session, SessionId, SessionProposal } from '../api/session.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { SharedSession } from './shared-session.ts';

const data = Uint8Array.of(1);

/** Sessions that expire when told to, and count what was applied. */
class Sessions {
  opened = 0;
  applied = 0;
  /** What the next openings do, from the front: fail, or wait until the signal ends them. Then they succeed. */
  readonly openings: ('fail' | 'hang')[] = [];
  /** What the next submissions do. `lose`: apply, and lose the response. */
  readonly submissions: 'lose'[] = [];
  #live = new Set<Session>();

  readonly shared: SharedSession = new SharedSession(async ({ signal }) => {
    const opening = this.openings.shift();
    if (opening === 'fail') throw new RaftNodeError('RAFT_NODE_NOT_LEADER', 'no leader', { retriable: true });
    if (opening === 'hang') {
      await new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason)));
    }
    this.opened++;
    const session: Session = {
      id: this.opened as SessionId,
      outstanding: 0,
      prepare: () => this.#proposal(session),
      close: async () => {},
    };
    this.#live.add(session);
    return session;
  });

  expire(): void {
    this.#live = new Set();
  }

  #proposal(session: Session): SessionProposal {
    let result: Uint8Array | undefined;
    return {
      sequence: 1,
      submit: async () => {
        if (!this.#live.has(session)) {
          const outcome = result === undefined ? 'rejected' : 'unknown';
          throw new RaftNodeError('RAFT_NODE_SESSION_EXPIRED', 'expired', { outcome });
        }
        result ??= Uint8Array.of(++this.applied);
        if (this.submissions.shift() !== 'lose') return result;
        throw new RaftNodeError('RAFT_NODE_LOST', 'lost', { outcome: 'unknown', retriable: true });
      },
      abandon: () => {},
    };
  }
}

describe('proposals of a shared session', () => {
  it('use one session, and another when it has expired before they were applied', async () => {
    const sessions = new Sessions();
    const proposals = await Promise.all([1, 2].map(() => sessions.shared.prepare(data, {})));
    expect(sessions.opened).toBe(1);
    sessions.expire();
    const results = await Promise.all(proposals.map((proposal) => proposal.submit()));
    expect(results.map(([result]) => result)).toEqual([1, 2]);
    expect(sessions.opened).toBe(2);
  });

  it('do not move when they may have been applied, however often they are submitted', async () => {
    const sessions = new Sessions();
    sessions.submissions.push('lose');
    const proposal = await sessions.shared.prepare(data, {});
    await expect(proposal.submit()).rejects.toMatchObject({ retriable: true });
    sessions.expire();
    for (const _ of [1, 2]) {
      await expect(proposal.submit()).rejects.toMatchObject({ outcome: 'unknown', retriable: false });
    }
    const next = await sessions.shared.prepare(data, {});
    expect(await next.submit()).toEqual(Uint8Array.of(2));
  });

  it('open the session for each other: when the first fails or is aborted, the next one tries', async () => {
    const sessions = new Sessions();
    sessions.openings.push('fail');
    const prepare = () => sessions.shared.prepare(data, {});
    const [first, second] = await Promise.allSettled([prepare(), prepare()]);
    expect([first?.status, second?.status]).toEqual(['rejected', 'fulfilled']);
    const others = new Sessions();
    others.openings.push('hang');
    const impatient = new AbortController();
    const settling = Promise.allSettled([
      others.shared.prepare(data, { signal: impatient.signal }),
      others.shared.prepare(data, {}),
    ]);
    impatient.abort(new Error('enough'));
    expect((await settling).map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
    expect(others.opened).toBe(1);
  });
});
