export interface Step {
  readonly language: string;
  readonly text: string;
}

/** The commands of a page's `sh` blocks, and its `js` and `ts` blocks. */
export function stepsOf(page: string): readonly Step[] {
  const blocks = page.matchAll(/^( *)```(sh|js|ts)\n([\s\S]*?)^ *```/gm);
  return [...blocks].flatMap(([, indent = '', language = '', block = '']) => {
    const code = block.replaceAll(new RegExp(`^${indent}`, 'gm'), '');
    // A line that is indented, or closes a function, continues a command.
    const texts = language === 'sh' ? code.trimEnd().split(/\n(?![ }])/) : [code];
    return texts.map((text) => ({ language, text }));
  });
}
