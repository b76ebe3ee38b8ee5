/**
 * `recover`: lets the operator confirm that lost nodes are powered off, so that the cluster continues without them. The
 * output shows the evidence first and the confirming command last.
 */
import type { Recovery } from '@nyx/crm/contract';
import { CHANGE_OPTIONS, carryOutChange } from '../change.ts';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { recoveryLines } from '../screens/recovery-screen.ts';

export const recover: Command = {
  summary: 'Go on without nodes that you have seen to be off',
  argumentsUsage: '[--confirm=NODE[,NODE...]]',
  argumentCount: [0, 0],
  options: { confirm: { value: 'NODES', help: 'The nodes that are off, joined by commas' }, ...CHANGE_OPTIONS },
  details: [
    'Without --confirm it changes nothing: it says what this node waits for, what is known of each absent node, what ' +
      'you risk, and how to go on.',
    'With --confirm the nodes count as isolated, and what they ran is started elsewhere. It is refused while one of them ' +
      'answers on any network.',
  ],
  examples: ['nyxctl recover', 'nyxctl recover --confirm=nyx-primary'],
  async run(context, _given, options) {
    const confirm = options.value('confirm');
    if (confirm !== null) {
      const off = confirm.split(',').filter((name) => name !== '');
      return carryOutChange(context, options, {
        ask: (wait) => context.api().recover(off, wait),
        next: 'status',
      });
    }
    const { terminal, program } = context;
    const recovery: Recovery = await context.api().recovery();
    if (options.has('json')) terminal.print(JSON.stringify(recovery, null, 2));
    else for (const line of recoveryLines(recovery, program, terminal)) terminal.print(line);
    return EXIT.done;
  },
};
