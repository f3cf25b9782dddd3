export interface Step {
  readonly language: string;
  readonly text: string;
}

/** A command continues in a here-document, and in a line that is indented or closes a function. */
const command = /^(?:.*<<'?EOF\b[\s\S]*?\nEOF$|.*(?:\n[ }].*)*)/gm;

/** The commands of a page's `sh` blocks, and its `js` and `ts` blocks. */
export function stepsOf(page: string): readonly Step[] {
  const blocks = page.matchAll(/^( *)```(sh|js|ts)\n([\s\S]*?)^ *```/gm);
  return [...blocks].flatMap(([, indent = '', language = '', block = '']) => {
    const code = block.replaceAll(new RegExp(`^${indent}`, 'gm'), '');
    const texts = language === 'sh' ? Array.from(code.trimEnd().matchAll(command), ([text]) => text) : [code];
    return texts.map((text) => ({ language, text }));
  });
}
