/** `config show`: prints the configuration, without loading its parser. */
import { splitVersionComment, withVersion } from '@nyx/config';
import { NyxError } from '@nyx/foundation';
import { versionIn } from '../arguments/version-argument.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';

export const configShow: Command = {
  argumentsUsage: '',
  options: {
    version: { value: 'VERSION', help: 'Print the configuration as of this version' },
    output: { value: 'FILE', help: 'Write the configuration to this file instead' },
  },
  details: [
    'The output is a configuration file that you can edit and apply. Its first line records the version, so that applying the file ' +
      'cannot overwrite changes made by others in the meantime. With --version, that line is omitted.',
    "Use --output to replace a node's own file. It keeps the file's mode and owner, and changes nothing if the command fails, " +
      'whereas a redirection by the shell would leave the file empty.',
  ],
  examples: ['nyxctl config show --output nyx.yaml', 'nyxctl config show --version 4'],
  async run(context, _given, options) {
    const version = options.value('version');
    const configuration =
      version === null ? await context.api().configuration() : await context.api().configurationAt(versionIn(version));
    // Print an old configuration without its version comment. With the comment, `config apply` would reject the file as
    // outdated, but the user wants to roll back to it.
    const text = version === null ? withVersion(configuration) : splitVersionComment(configuration.document).document;
    context.result(configuration);
    const path = options.value('output');
    if (path === null) context.terminal.printVerbatim(text.replace(/\n$/, ''));
    else await writeConfiguration(context, path, text);
    return EXIT.done;
  },
};

async function writeConfiguration({ terminal }: CommandContext, path: string, text: string): Promise<void> {
  const { updateFile } = await import('@nyx/foundation/files');
  await updateFile(path, text).catch((cause: Error) => {
    throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${path}: ${cause.message}.`, { cause });
  });
  terminal.print(`Wrote the configuration to ${path}.`);
}
