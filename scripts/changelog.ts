// How the text of changesets becomes a release in a CHANGELOG. RELEASING.md describes the labels.
import { hasBehaviorLine, unchanged } from './behavior-line.ts';

/** The sections of a release, in their order. */
const sections = ['Before you upgrade', 'Security', 'Safety', 'Changed', 'Added', 'Fixed'] as const;
type Section = (typeof sections)[number];

/** One item of a CHANGELOG. */
export interface Entry {
  readonly section: Section;
  /** The entries of a section are grouped by it, such as "Jobs". */
  readonly subject?: string | undefined;
  readonly text: string;
  /** Why behavior changes: what was wrong before, or what works again. */
  readonly reason?: string | undefined;
}

/** A new version of a package that the released one depends on or contains. */
export interface UpdatedPackage {
  readonly name: string;
  readonly version: string;
  /** The path of its CHANGELOG, relative to this one. */
  readonly changelog: string;
  /** Its entries, if the released package is a bundle that contains it. */
  readonly bundledEntries: readonly Entry[];
}

/** A new version of one package. */
export interface Release {
  readonly version: string;
  readonly date: string;
  readonly entries: readonly Entry[];
  readonly updated: readonly UpdatedPackage[];
}

const label = new RegExp(`^(${sections.join('|')})(?: \\(([^)]+)\\))?: `);

/**
 * Splits the text of a changeset at the lines that begin with a label. The reason for a change of behavior belongs to
 * the last entry.
 *
 * @param isFeature - whether it asks for more than a patch
 */
export function entriesOf(summary: string, isFeature: boolean): Entry[] {
  const lines = summary.trim().split('\n');
  const behavior = (hasBehaviorLine(summary) ? lines.pop() : undefined) ?? unchanged;
  const texts: string[] = [];
  for (const line of lines) texts.push(texts.length === 0 || label.test(line) ? line : `${texts.pop()}\n${line}`);
  return texts.map((labelled, index) => {
    const [prefix = '', section, subject] = label.exec(labelled) ?? [];
    return {
      section: sections.find((name) => name === section) ?? defaultSection(behavior, isFeature),
      subject,
      text: labelled.slice(prefix.length).trim(),
      reason: index === texts.length - 1 && behavior !== unchanged ? describeReason(behavior) : undefined,
    };
  });
}

function defaultSection(behavior: string, isFeature: boolean): Section {
  if (behavior.startsWith('Hole:')) return 'Security';
  if (behavior !== unchanged) return 'Fixed';
  return isFeature ? 'Added' : 'Changed';
}

/** "Hole", "Wrong result" and "Restores" are the contributors' terms. The first two describe the earlier release. */
function describeReason(behavior: string): string {
  return behavior
    .replace(/^(Hole|Wrong result):/, '_Before:_')
    .replace(/^Restores:/, '_Compatibility with earlier releases:_');
}

/** Returns the CHANGELOG with the release below its title. */
export function withRelease(changelog: string, { version, date, entries, updated }: Release): string {
  const urgent = updated.flatMap(urgentFixesOf);
  const blocks = [`## ${version} - ${date}`];
  for (const section of sections) {
    const isInSection = (entry: Entry): boolean => entry.section === section;
    const items = [...entries.filter(isInSection).sort(bySubject), ...urgent.filter(isInSection)];
    if (items.length > 0) blocks.push(`### ${section}`, items.map(formatEntry).join('\n'));
  }
  const links = updated.map(({ name, version, changelog }) => `- [${name} ${version}](${changelog})`);
  if (links.length > 0) blocks.push('### Updated packages', links.join('\n'));
  const [title, ...earlier] = changelog.trimEnd().split(/\n+(?=## )/);
  return `${[title, ...blocks, ...earlier].join('\n\n')}\n`;
}

/**
 * The user of a bundle must not have to follow a link to learn that an upgrade is urgent. The whole entry is repeated,
 * because its reason alone may not say what it is about.
 */
function urgentFixesOf({ name, bundledEntries }: UpdatedPackage): Entry[] {
  return (['Security', 'Safety'] as const).flatMap((section) => {
    const items = bundledEntries.filter((entry) => entry.section === section).map(formatEntry);
    const text = [`**Fixes in \`${name}\`, which this package contains:**`, ...items].join('\n');
    return items.length === 0 ? [] : { section, text };
  });
}

/** Entries without a subject come last. */
function bySubject({ subject: one }: Entry, { subject: other }: Entry): number {
  if (one === undefined || other === undefined) return Number(one === undefined) - Number(other === undefined);
  return one.localeCompare(other, 'en');
}

function formatEntry({ subject, text, reason }: Entry): string {
  const paragraphs = reason === undefined ? text : `${text}\n\n${reason}`;
  return `- ${subject === undefined ? '' : `**${subject}:** `}${paragraphs.replaceAll(/\n(?=.)/g, '\n  ')}`;
}
