import { type Command, Help } from 'commander';

/** Longer flags have a line of their own, so that descriptions fit into 80 columns. */
const maxTermWidth = 27;

const standard = new Help();

/** The layout of help texts. */
export const helpLayout: Partial<Help> = {
  /** `create <TOPIC...>`, without `[options]`. */
  subcommandTerm: (command: Command) =>
    `${command.name()} ${command.usage().replace(/\[(options|command)\] ?/g, '')}`.trim(),
  padWidth: (command, helper) => Math.min(maxTermWidth, standard.padWidth(command, helper)),
  formatItem(term, width, description, helper) {
    standard.prepareContext({ helpWidth: helper.helpWidth ?? 80 });
    if (term.length <= width) return standard.formatItem(term, width, description, helper);
    return `  ${term}\n${standard.formatItem('', width, description, helper)}`;
  },
};
