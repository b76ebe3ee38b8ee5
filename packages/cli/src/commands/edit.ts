/**
 * `config edit`: opens the current configuration in an editor, and reopens it until the result is valid or the user gives up.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NyxError } from '@nyx/foundation';
import { createFile } from '@nyx/foundation/files';
import { readDocumentBytes, readDocumentFile } from '../arguments/document-file.ts';
import { DRAFT_OPTIONS, previewUnlessBusy, submitDraft } from '../changes/draft.ts';
import { withResolvedLinks } from '../changes/resolved-links.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';

/**
 * Opens the file in the user's editor and waits for it to exit. Runs through a shell because `EDITOR` may contain
 * arguments.
 */
function openEditor(path: string, isJson: boolean): void {
  const editor = process.env.VISUAL ?? process.env.EDITOR ?? 'vi';
  const { error, status } = spawnSync('/bin/sh', ['-c', `${editor} "$1"`, 'sh', path], {
    stdio: [0, isJson ? 2 : 1, 2],
  });
  if (error === undefined && status === 0) return;
  const how = error?.message ?? (status === null ? 'killed by a signal' : `exit code ${status}`);
  throw new NyxError('NYX_CLI_EDITOR_FAILED', `The editor ${editor} failed: ${how}.`);
}

interface Edited {
  readonly path: string;
  /** The configuration before editing, and its version. */
  readonly before: string;
  readonly version: number;
}

/**
 * Repeats editing until the change is submitted or abandoned. Calls `taken` when the cluster has accepted the change.
 */
async function editUntilDone(
  context: CommandContext,
  options: GivenOptions,
  { path, before, version }: Edited,
  taken: () => void,
): Promise<ExitCode> {
  for (;;) {
    openEditor(path, options.has('json'));
    const document = await withResolvedLinks(context, readDocumentFile(path));
    if (document === before) {
      context.result({ changed: false });
      context.terminal.print('Nothing was changed.');
      return EXIT.done;
    }
    const check = await previewUnlessBusy(context, context.api().checkConfiguration(document, path));
    if (check === null || check.valid || options.has('json'))
      return submitDraft(context, options, { document, origin: 'an editor', base: version }, taken);
    for (const { rendered } of check.problems) context.terminal.note(`${rendered}\n`);
    const { confirm } = context.terminal;
    if (confirm === null || !(await confirm('Edit the file again?'))) return EXIT.refused;
  }
}

export const edit: Command = {
  argumentsUsage: '',
  options: DRAFT_OPTIONS,
  details: [
    'Opens $VISUAL, $EDITOR or vi. When the editor exits, shows any errors, or else shows the plan and asks for confirmation. ' +
      'If the change is not applied, your edits are saved in a file.',
  ],
  examples: ['nyxctl config edit', 'EDITOR=nano nyxctl config edit'],
  async run(context, _given, options) {
    const { document: before, version } = await context.api().configuration();
    const directory = mkdtempSync(join(tmpdir(), 'nyx-edit-'));
    const path = join(directory, 'nyx.yaml');
    await createFile(path, before);
    let isTaken = false;
    try {
      return await editUntilDone(context, options, { path, before, version }, () => {
        isTaken = true;
      });
    } finally {
      if (isTaken || readDocumentBytes(path).equals(Buffer.from(before))) rmSync(directory, { recursive: true });
      else context.terminal.note(`Your edits are saved in ${path}`);
    }
  },
};
