/** Who sent a request, by its member id and instance id (KIP-345, KIP-394). */
export type Sender<Member> =
  /** It has no member id yet. */
  | { readonly kind: 'newcomer' }
  /** It uses the member id that was reserved for it. */
  | { readonly kind: 'invited' }
  | { readonly kind: 'member'; readonly member: Member }
  /** It has only the instance id of `member`: that member after a restart, or an operator who removes it. */
  | { readonly kind: 'successor'; readonly member: Member }
  | Outsider;

/** A sender whose request must not change the group. */
export type Outsider =
  /** Its instance id belongs to another member id. */
  | { readonly kind: 'fenced'; readonly error: 'FENCED_INSTANCE_ID' }
  | { readonly kind: 'stranger'; readonly error: 'UNKNOWN_MEMBER_ID' };

/** The ids that a classic group or a consumer group knows. */
export interface Roster<Member> {
  readonly members: ReadonlyMap<string, Member>;
  /** Member ids by instance id. */
  readonly staticMembers: ReadonlyMap<string, string>;
  /** The reserved ids. Consumer groups reserve none. */
  readonly pendingMembers?: ReadonlyMap<string, unknown>;
}

export interface SenderIds {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

const newcomer = { kind: 'newcomer' } as const;
const invited = { kind: 'invited' } as const;
const fenced = { kind: 'fenced', error: 'FENCED_INSTANCE_ID' } as const;
const stranger = { kind: 'stranger', error: 'UNKNOWN_MEMBER_ID' } as const;

/**
 * Identifies the sender. For example, in a group with the dynamic member `d`, the static member `s` that holds the
 * instance id `i`, and the reserved id `r`:
 *
 * ```text
 * member id   no instance id   instance id i    another instance id
 * empty       newcomer         successor of s   newcomer
 * r           invited          stranger         stranger
 * s           member s         member s         stranger
 * d           member d         fenced           stranger
 * any other   stranger         fenced           stranger
 * ```
 */
export function identifySender<Member>(
  roster: Roster<Member>,
  { memberId, groupInstanceId }: SenderIds,
): Sender<Member> {
  const holder = holderOf(roster, groupInstanceId);
  if (memberId === '') return holder === undefined ? newcomer : { kind: 'successor', member: holder };
  if (roster.pendingMembers?.has(memberId)) return groupInstanceId === null ? invited : stranger;
  const member = roster.members.get(memberId);
  if (member !== undefined && (groupInstanceId === null || member === holder)) return { kind: 'member', member };
  return holder === undefined ? stranger : fenced;
}

/** The member that has the instance id. */
export function holderOf<Member>(roster: Roster<Member>, instanceId: string | null): Member | undefined {
  const memberId = instanceId === null ? undefined : roster.staticMembers.get(instanceId);
  return memberId === undefined ? undefined : roster.members.get(memberId);
}
