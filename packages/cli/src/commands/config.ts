/** `config check` and `config schema`. */
import { checkDocument, documentText } from '@nyx/config';
import type { ConfigurationCheck } from '@nyx/contract';
import { isNyxError, marked } from '@nyx/foundation';
import { readDocumentBytes, readDocumentFile } from '../arguments/document-file.ts';
import { originOf } from '../arguments/input-file.ts';
import { withResolvedLinks } from '../changes/resolved-links.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { CONFIGURATION_FILE, MANAGER_SILENT } from '../connection/configuration-file.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { hasClusterState } from '../host/node-files.ts';
import { counted } from '../screens/text.ts';

interface Checked {
  readonly check: ConfigurationCheck;
  /** Description of the checks that were skipped, or `null` if none were. */
  readonly leftOut: string | null;
  /** The command to suggest if the file is valid, or `null` for none. */
  readonly next: string | null;
}

/** Without the manager, the file of a member stands for the current configuration. */
function acceptedDocument(): string | undefined {
  try {
    return hasClusterState() ? readDocumentFile(CONFIGURATION_FILE) : undefined;
  } catch {
    return undefined;
  }
}

async function checkBest(
  context: CommandContext,
  options: GivenOptions,
  bytes: Buffer,
  origin: string,
): Promise<Checked> {
  let written: string;
  try {
    written = documentText(bytes, origin);
  } catch {
    // Validation reports the size or the encoding like any other error of the file.
    return { check: checkDocument(bytes, origin, {}), leftOut: null, next: null };
  }
  const document = await withResolvedLinks(context, written);
  if (options.has('document-only')) {
    const leftOut = 'agents and files on this host were not checked';
    return { check: checkDocument(document, origin, { previous: acceptedDocument() }), leftOut, next: null };
  }
  try {
    if (!options.has('local')) {
      const check = await context.api().checkConfiguration(document, origin);
      return { check, leftOut: null, next: `config plan ${origin}` };
    }
  } catch (error) {
    if (context.isRemote || !isNyxError(error) || !MANAGER_SILENT.has(error.code)) throw error;
  }
  const { checkOnHost } = await import('../host/host-inspection.ts');
  return { check: await checkOnHost(document, origin, acceptedDocument()), leftOut: null, next: 'doctor' };
}

function printCheck(context: CommandContext, origin: string, { check, leftOut, next }: Checked): void {
  const { terminal } = context;
  for (const problem of check.problems) {
    terminal.print(problem.rendered);
    terminal.print();
  }
  const errors = check.problems.filter((problem) => problem.severity === 'error').length;
  const warnings = check.problems.length - errors;
  const also = warnings === 0 ? '' : `, with ${counted(warnings, 'warning')}`;
  if (check.valid) terminal.print(`${terminal.styles.good('✓')} ${origin} is valid${also}.`);
  else terminal.print(`${terminal.styles.bad('✗')} ${origin} has ${counted(errors, 'error')}${also}.`);
  if (leftOut !== null) terminal.note(terminal.noteStyles.dim(`${leftOut[0]?.toUpperCase()}${leftOut.slice(1)}.`));
  if (check.valid && next !== null) terminal.print(terminal.styles.dim(marked`Next: [[${context.program} ${next}]]`));
}

export const configCheck: Command = {
  argumentsUsage: '[FILE]',
  options: {
    'document-only': {
      help: 'Do not check the agents and files on this host; use for a configuration meant for another host',
    },
    local: { help: 'Run the checks in nyxctl, without asking the running manager' },
  },
  details: [
    `FILE defaults to ${CONFIGURATION_FILE}. Use - to read from stdin. Nothing is changed. The manager validates the file; ` +
      'if the manager is not running, nyxctl runs the same checks itself.',
  ],
  examples: ['nyxctl config check', 'nyxctl config check --document-only draft.yaml'],
  async run(context, [path = CONFIGURATION_FILE], options): Promise<ExitCode> {
    const origin = originOf(path);
    const checked = await checkBest(context, options, readDocumentBytes(path), origin);
    context.result(checked.check);
    printCheck(context, origin, checked);
    return checked.check.valid ? EXIT.done : EXIT.failed;
  },
};

export const configSchema: Command = {
  argumentsUsage: '',
  options: {},
  details: [
    'Editors use the schema for completion and validation. The command needs no running cluster. For the YAML language server, ' +
      'start the configuration file with: # yaml-language-server: $schema=nyx.schema.json',
  ],
  examples: ['nyxctl config schema > nyx.schema.json'],
  async run(context) {
    const { editorSchema } = await import('@nyx/config');
    const schema = editorSchema();
    context.result(schema);
    context.terminal.printVerbatim(JSON.stringify(schema, null, 2));
    return EXIT.done;
  },
};
