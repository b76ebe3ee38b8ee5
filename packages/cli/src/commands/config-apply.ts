/** `config plan` and `config apply`: preview and apply a configuration file. */

import { resolve } from 'node:path';
import { splitVersionComment, withUpdatedVersion } from '@nyx/config';
import type { ConfigurationChange } from '@nyx/contract';
import { rewriteConfigurationFile } from '@nyx/doctor/this-host';
import { decodeText } from '@nyx/foundation';
import { openForUpdate } from '@nyx/foundation/files';
import { readDocumentFile } from '../arguments/document-file.ts';
import { originOf } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { DRAFT_OPTIONS, exitCodeOfPlan, showPlan, submitDraft } from '../changes/draft.ts';
import { withResolvedLinks } from '../changes/resolved-links.ts';
import type { Command, CommandContext } from '../command.ts';
import { CONFIGURATION_FILE } from '../connection/configuration-file.ts';

async function changeIn(context: CommandContext, path: string, isApplied = false): Promise<ConfigurationChange> {
  const written = readDocumentFile(path);
  const text = await withResolvedLinks(context, written);
  // The node reads its own file whenever its manager starts, which must not need DNS.
  if (isApplied && text !== written && resolve(path) === CONFIGURATION_FILE) await rewriteConfigurationFile(path, text);
  const { version } = splitVersionComment(text);
  // The manager removes the version comment after validation, so that errors have the line numbers of this file.
  return { document: text, origin: originOf(path), ...(version === null ? {} : { base: version }) };
}

export const configPlan: Command = {
  argumentsUsage: 'FILE',
  options: {
    actions: { help: 'Show the action of each resource, not only of each service' },
    redact: { help: 'Hide passwords and comments, for output that is logged' },
    'validate-all': { help: 'Also let the agents check new and changed parameters' },
  },
  details: [
    'Shows which resources would stop, start and move, without changing anything. Use - to read from stdin.',
    'With --validate-all, the agents run as root on this node, with the parameters in FILE. Some of them change the host: ' +
      'pgsql edits postgresql.conf. The audit trail records the request.',
  ],
  examples: ['nyxctl config plan nyx.yaml'],
  async run(context, [path = ''], options) {
    const change = await changeIn(context, path);
    const redacts = options.has('redact');
    if (redacts && options.has('json')) throw new UsageError('--redact cannot be used with --json.');
    const api = context.api();
    const plan = await (options.has('validate-all') ? api.validateWithAgents(change) : api.planConfiguration(change));
    if (!options.has('json')) return showPlan(context, change, plan, { showsActions: options.has('actions'), redacts });
    context.result(plan);
    return exitCodeOfPlan(plan);
  },
};

export const configApply: Command = {
  argumentsUsage: 'FILE',
  options: DRAFT_OPTIONS,
  details: [
    'FILE replaces the entire configuration on all nodes. Use - to read from stdin. On a terminal, the command first shows ' +
      'the plan, as config plan does, and asks for confirmation.',
    'A file based on an older version is refused if the configuration has changed since that version. In a two-node cluster, ' +
      'all changes are refused while the other node is absent and is not known to be fenced or shut down.',
  ],
  examples: ['nyxctl config apply nyx.yaml', 'nyxctl config apply nyx.yaml --yes --reason "more memory for nginx"'],
  async run(context, [path = ''], options) {
    return submitDraft(context, options, await changeIn(context, path, true), async ({ changed, acceptance }) => {
      if (changed && path !== '-') await noteVersion(path, acceptance.version);
    });
  },
};

/** Sets the file's version line to `version`, if the file has such a line. Read and write errors are ignored. */
async function noteVersion(path: string, version: number): Promise<void> {
  try {
    // The file is updated in place, so that it keeps its owner and mode.
    const file = await openForUpdate(path);
    try {
      const bytes = await file.readFile();
      const before = decodeText(bytes, path);
      const text = withUpdatedVersion(before, version);
      if (text === before) return;
      // A byte order mark stays.
      const start = bytes.length - Buffer.byteLength(before);
      await file.write(text, start);
      await file.truncate(start + Buffer.byteLength(text));
    } finally {
      await file.close();
    }
  } catch {
    // Ignore a failure to update the file's version comment: the cluster has already applied the change. Applying the
    // file again will be refused as outdated, with an explanation.
  }
}
