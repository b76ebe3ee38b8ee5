/**
 * `doctor`: checks the cluster's hosts for problems and suggests fixes.
 *
 * The manager runs the checks on every node. If the manager does not respond, for example before the first start,
 * nyxctl runs the same checks on this host only.
 */
import { existsSync } from 'node:fs';
import type { Examination } from '@nyx/contract';
import { isNyxError } from '@nyx/foundation';
import { readDocumentFile } from '../arguments/document-file.ts';
import type { Command, CommandContext } from '../command.ts';
import { CONFIGURATION_FILE, MANAGER_SILENT } from '../connection/configuration-file.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { examinationLines } from '../screens/examination-lines.ts';

async function examine(context: CommandContext): Promise<Examination> {
  try {
    return await context.api().examine();
  } catch (error) {
    if (context.isRemote || !isNyxError(error) || !MANAGER_SILENT.has(error.code)) throw error;
    const isThere = existsSync(CONFIGURATION_FILE);
    const { terminal } = context;
    const file = isThere
      ? ''
      : ` ${CONFIGURATION_FILE} does not exist yet, so only the basic requirements were checked.`;
    terminal.note(
      `The manager is not responding, so only this host was checked, and no other node tested its connection to this host.${file}`,
    );
    terminal.note();
    const { examineHost } = await import('../host/host-inspection.ts');
    return examineHost(isThere ? readDocumentFile(CONFIGURATION_FILE) : '', CONFIGURATION_FILE);
  }
}

export const doctor: Command = {
  argumentsUsage: '',
  options: {},
  details: [
    'Every node checks its own host and its connections to the others: host names, clocks, links and their MTU, ports, services ' +
      'enabled at boot, programs, secrets, fence devices, watchdogs and disks. The checks take at most 30 seconds and change nothing.',
    'If nyxd is not running or there is no configuration yet, only this host is checked.',
    'The exit code is 1 if there are faults or warnings, and 0 if there are only hints or no findings.',
  ],
  examples: ['nyxctl doctor', "nyxctl doctor --json | jq -r '.findings[].message'"],
  async run(context): Promise<ExitCode> {
    const examination = await examine(context);
    const { terminal } = context;
    context.result(examination);
    for (const line of examinationLines(examination, terminal)) terminal.printVerbatim(line);
    return examination.findings.every(({ severity }) => severity === 'hint') ? EXIT.done : EXIT.failed;
  },
};
