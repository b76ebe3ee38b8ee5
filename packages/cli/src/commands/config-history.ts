/** `config history`, `config diff` and `config restore`: list, compare and roll back to previous configurations. */
import { printable } from '@nyx/foundation';
import type { Command } from '../command.ts';
import { DRAFT_OPTIONS, submitDraft } from '../draft.ts';
import { EXIT } from '../exit-code.ts';
import { differenceLines } from '../screens/document-difference.ts';
import { formatTable } from '../screens/table.ts';
import { momentNear } from '../screens/text.ts';
import { UsageError } from '../usage-error.ts';

/** Parses a configuration version number. Throws a {@link UsageError} for invalid input. */
export function versionIn(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new UsageError(`${text} is no version.`, 'See them with: nyxctl config history');
}

export const configHistory: Command = {
  summary: 'List earlier configurations, with who, when and why',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: 'Print them as JSON' } },
  details: [
    'A number of them is kept on every node. Why is what was said with --message, else where the document came from.',
    'Versions in between changed no document: each standby, stop and maintenance, and the end of it, is one too. See them with: nyxctl events',
  ],
  examples: ['nyxctl config history'],
  async run(context, _given, options) {
    const { terminal } = context;
    const history = await context.api().configurationHistory();
    if (options.has('json')) {
      terminal.print(JSON.stringify(history, null, 2));
      return EXIT.done;
    }
    const now = new Date().toISOString();
    const rows = history.map(({ version, at, by, reason, origin }) => [
      String(version),
      momentNear(at, now),
      printable(by),
      printable(reason === '' ? `from ${origin}` : reason),
    ]);
    for (const line of formatTable(['VERSION', 'WHEN', 'WHO', 'WHY'], rows, terminal)) terminal.print(line);
    const versions = history.map(({ version }) => version);
    const isGap = versions.some((version, index) => index > 0 && (versions[index - 1] ?? 0) - version > 1);
    if (isGap) terminal.print(terminal.styles.dim('Versions in between changed no document, as standby and stop do.'));
    return EXIT.done;
  },
};

export const configDiff: Command = {
  summary: 'Show what has changed since a version',
  argumentsUsage: 'VERSION [VERSION]',
  argumentCount: [1, 2],
  options: {},
  details: ['With a second version: what changed between the two; without, between the first and what is in force.'],
  examples: ['nyxctl config diff 4', 'nyxctl config diff 4 6'],
  async run(context, [first = '', second], _options) {
    const { terminal } = context;
    const versions = [versionIn(first), ...(second === undefined ? [] : [versionIn(second)])];
    const [before, after = await context.api().configuration()] = await Promise.all(
      versions.map((version) => context.api().configurationAt(version)),
    );
    const lines = differenceLines(before?.document ?? '', after.document, terminal.styles);
    for (const line of lines) terminal.print(line);
    if (lines.length === 0) terminal.print('The document is the same.');
    return EXIT.done;
  },
};

export const configRestore: Command = {
  summary: 'Go back to an earlier configuration',
  argumentsUsage: 'VERSION',
  argumentCount: [1, 1],
  options: DRAFT_OPTIONS,
  details: ['The earlier document comes into force as a new version, so that this can be taken back too.'],
  examples: ['nyxctl config restore 4', 'nyxctl config restore 4 -m "the new address was wrong"'],
  async run(context, [given = ''], options) {
    const version = versionIn(given);
    const { document } = await context.api().configurationAt(version);
    return submitDraft(context, options, { document, origin: `nyxctl config restore ${version}` });
  },
};
