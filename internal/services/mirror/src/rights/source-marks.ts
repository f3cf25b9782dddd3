import type { SourceIdentity } from '../source/source-cluster.ts';

// Among the marks of its ACLs, a mirror stores some ids of the cluster that had them. Earlier versions ignore these.

const prefix = '@';
const maxTopicIds = 8;

const markOf = (id: string): string => `${prefix}${encodeURIComponent(id)}`;

export const isSourceMark = (mark: string): boolean => mark.startsWith(prefix);

/** The marks by which {@link isOtherSource} recognizes a cluster. */
export function sourceMarks({ clusterId, topicIds }: SourceIdentity): readonly string[] {
  return (topicIds.length > 0 ? topicIds.slice(0, maxTopicIds) : [clusterId]).map(markOf);
}

/** Whether the marks are those of another cluster, whose ACLs this one lacks without having deleted them. */
export function isOtherSource({ clusterId, topicIds }: SourceIdentity, marks: ReadonlySet<string>): boolean {
  return [...marks].some(isSourceMark) && ![...topicIds, clusterId].some((id) => marks.has(markOf(id)));
}

/** The problem of a mirror that would remove ACLs because of such a cluster. */
export function describeOtherSource(mirror: string, removedCount: number): string {
  return `ACLs are not copied: the source seems to be another cluster now, and lacks ${removedCount} of them. To follow it and delete them here, run "streambus mirror alter ${mirror} --from" with its address`;
}
