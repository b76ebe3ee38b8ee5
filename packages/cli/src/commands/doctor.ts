/**
 * `doctor`: checks the cluster's hosts for problems and suggests fixes.
 *
 * The manager runs the checks on every node. If the manager does not respond, for example before the first start,
 * nyxctl runs the same checks on this host only.
 */
import { existsSync } from 'node:fs';
import type { Examination } from '@nyx/crm/contract';
import { isNyxError } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { CONFIGURATION_FILE, MANAGER_SILENT } from '../configuration-file.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { readInputFile } from '../input-file.ts';
import { examinationLines } from '../screens/examination-lines.ts';

async function examine(context: CommandContext): Promise<Examination> {
  try {
    return await context.api().examine();
  } catch (error) {
    if (context.isRemote || !isNyxError(error) || !MANAGER_SILENT.has(error.code)) throw error;
    const isThere = existsSync(CONFIGURATION_FILE);
    const { terminal } = context;
    const file = isThere ? '' : ` There is no ${CONFIGURATION_FILE} yet, so only what every node needs was looked at.`;
    terminal.note(`No manager answers here: this host alone was looked at, and no other looked at it.${file}`);
    terminal.note();
    const { examineHost } = await import('../host-inspection.ts');
    return examineHost(isThere ? readInputFile(CONFIGURATION_FILE) : '', CONFIGURATION_FILE);
  }
}

export const doctor: Command = {
  summary: 'Say what would go wrong on the hosts, and what to type',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: 'Print what was found as JSON' } },
  details: [
    'Every node looks at its host and at the others: names, clocks, links and what fits through them, ports, services that ' +
      'Debian starts at boot, programs, secrets, fence devices, watchdogs, disks. That takes half a minute at most and changes nothing.',
    'Without nyxd, or before there is a configuration, it looks at this host alone.',
    'The exit code is 1 where there is a fault or a warning, and 0 where there are hints at most.',
  ],
  examples: ['nyxctl doctor', "nyxctl doctor --json | jq -r '.findings[].message'"],
  async run(context, _given, options): Promise<ExitCode> {
    const examination = await examine(context);
    const { terminal } = context;
    if (options.has('json')) terminal.print(JSON.stringify(examination, null, 2));
    else for (const line of examinationLines(examination, terminal)) terminal.print(line);
    return examination.findings.every(({ severity }) => severity === 'hint') ? EXIT.done : EXIT.failed;
  },
};
