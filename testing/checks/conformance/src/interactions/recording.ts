/** One request of a recording, and Apache Kafka's response. */
export interface Block {
  /** Such as `a Metadata 12 any topicId`. */
  readonly command: string;
  readonly body: string;
  readonly response: string;
  /** The line of the file in which the command stands. */
  readonly line: number;
}

/** Reads a recording: blocks parted by empty lines, each with comments, a command, its body, a line `----` and the response. */
export function parseRecording(text: string): Block[] {
  const lines = text.split(/\r?\n/);
  const blocks: Block[] = [];
  for (let start = 0; start < lines.length; start += 1) {
    if (lines[start]?.trim() === '') continue;
    let end = start;
    while (end < lines.length && lines[end]?.trim() !== '') end += 1;
    const block = parseBlock(lines.slice(start, end), start + 1);
    if (block !== undefined) blocks.push(block);
    start = end;
  }
  return blocks;
}

function parseBlock(lines: readonly string[], firstLine: number): Block | undefined {
  const comments = lines.findIndex((line) => !line.startsWith('#'));
  if (comments < 0) return undefined;
  const divider = lines.indexOf('----');
  if (divider < 0) throw new Error(`line ${firstLine}: the block has no line ---- before its response`);
  return {
    command: lines[comments] ?? '',
    body: lines.slice(comments + 1, divider).join('\n'),
    response: lines.slice(divider + 1).join('\n'),
    line: firstLine + comments,
  };
}
