/**
 * `recover`: lets the operator confirm that lost nodes are powered off, so that the cluster continues without them. The
 * output shows the evidence first and the confirming command last.
 */
import type { Recovery } from '@nyx/contract';
import { CHANGE_OPTIONS, runChange } from '../change.ts';
import type { Command } from '../command.ts';
import { showResult } from '../output.ts';
import { recoveryLines } from '../screens/recovery-screen.ts';

export const recover: Command = {
  argumentsUsage: '[--confirm=NODE[,NODE...]]',
  options: {
    confirm: { value: 'NODES', help: 'Comma-separated nodes that you have verified to be off' },
    ...CHANGE_OPTIONS,
  },
  details: [
    'Without --confirm, changes nothing. Shows what this node is waiting for, what is known about each absent node, ' +
      'the risks, and the command to continue.',
    'With --confirm, the nodes are treated as fenced and their resources start on other nodes. The command is refused while ' +
      'any of these nodes responds on any network.',
  ],
  examples: ['nyxctl recover', 'nyxctl recover --confirm=nyx-primary'],
  async run(context, _given, options) {
    const confirm = options.value('confirm');
    if (confirm !== null) {
      const off = confirm.split(',').filter((name) => name !== '');
      return runChange(context, options, {
        ask: (wait) => context.api().recover(off, wait),
        next: 'status',
      });
    }
    const { terminal, program } = context;
    const recovery: Recovery = await context.api().recovery();
    return showResult(context, recovery, recoveryLines(recovery, program, terminal));
  },
};
