import { expect, it } from 'vitest';
import { isOtherSource, needsAcceptance, sourceMarks } from './source-marks.ts';

it('recognizes a source that was restored, has deleted topics, or has created its first one', () => {
  const marks = new Set(sourceMarks({ clusterId: 'old', topicIds: ['offsets', 'orders'] }));
  expect(isOtherSource({ clusterId: 'restored', topicIds: ['offsets', 'orders'] }, marks)).toBe(false);
  expect(isOtherSource({ clusterId: 'old', topicIds: ['offsets'] }, marks)).toBe(false);
  expect(isOtherSource({ clusterId: 'old', topicIds: [] }, marks)).toBe(true);
  const withoutTopics = new Set(sourceMarks({ clusterId: 'a,b', topicIds: [] }).join(',').split(','));
  expect(isOtherSource({ clusterId: 'a,b', topicIds: ['first'] }, withoutTopics)).toBe(false);
});

it('adds the ACLs of a source that was restored or has replaced its topics, but not those of another cluster', () => {
  const marks = new Set(sourceMarks({ clusterId: 'old', topicIds: ['orders'] }));
  const isHeld = (clusterId: string, topicId: string): boolean =>
    needsAcceptance({ clusterId, topicIds: [topicId] }, marks, { add: ['rule'], remove: [] });
  expect([isHeld('restored', 'orders'), isHeld('old', 'new'), isHeld('other', 'new')]).toEqual([false, false, true]);
});

it('accepts any source if an earlier version has stored the marks', () => {
  expect(isOtherSource({ clusterId: 'any', topicIds: [] }, new Set(['mark', 'other=']))).toBe(false);
});
