/** `config history`, `config diff` and `config rollback`: list, compare and roll back to previous configurations. */

import { marked, printable } from '@nyx/foundation';
import { versionIn } from '../arguments/version-argument.ts';
import { DRAFT_OPTIONS, submitDraft } from '../changes/draft.ts';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { differenceLines } from '../screens/document-difference.ts';
import { formatTable } from '../screens/table.ts';
import { momentNear } from '../screens/text.ts';
import { plainStyles } from '../terminal/terminal.ts';

export const configHistory: Command = {
  argumentsUsage: '',
  options: {},
  details: [
    'Every node keeps a limited number of versions. The WHY column shows the --reason of the change, or else its source.',
    marked`Version numbers have gaps because turning standby, stop or maintenance mode on or off also creates a version. To see those changes: [[nyxctl events]]`,
  ],
  examples: ['nyxctl config history'],
  async run(context) {
    const { terminal } = context;
    const history = await context.api().configurationHistory();
    context.result({ versions: history });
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
    if (isGap)
      terminal.print(terminal.styles.dim('Missing version numbers belong to commands such as standby or stop.'));
    return EXIT.done;
  },
};

export const configDiff: Command = {
  argumentsUsage: 'VERSION [VERSION]',
  options: {},
  details: ['With one VERSION, compares that version with the current configuration.'],
  examples: ['nyxctl config diff 4', 'nyxctl config diff 4 6'],
  async run(context, [first = '', second]) {
    const { terminal } = context;
    const versions = [versionIn(first), ...(second === undefined ? [] : [versionIn(second)])];
    const [before, after = await context.api().configuration()] = await Promise.all(
      versions.map((version) => context.api().configurationAt(version)),
    );
    const lines = differenceLines(before?.document ?? '', after.document, terminal.styles);
    const difference = differenceLines(before?.document ?? '', after.document, plainStyles);
    context.result({ from: before?.version ?? null, to: after.version, difference });
    for (const line of lines) terminal.printVerbatim(line);
    if (lines.length === 0) terminal.print('No differences.');
    return EXIT.done;
  },
};

export const configRollback: Command = {
  argumentsUsage: 'VERSION',
  options: DRAFT_OPTIONS,
  details: ['The old configuration is applied as a new version, so the rollback can be undone too.'],
  examples: ['nyxctl config rollback 4', 'nyxctl config rollback 4 --reason "the new address was wrong"'],
  async run(context, [given = ''], options) {
    const version = versionIn(given);
    const { document } = await context.api().configurationAt(version);
    return submitDraft(context, options, { document, origin: `nyxctl config rollback ${version}` });
  },
};
