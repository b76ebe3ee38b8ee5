/** `node fence`: fences a node manually. Fencing cannot be undone, so the node name must be given twice. */
import { NyxError } from '@nyx/foundation';
import { CHANGE_OPTIONS, runChange } from '../change.ts';
import type { Command } from '../command.ts';
import { UsageError } from '../usage-error.ts';

export const fence: Command = {
  argumentsUsage: 'NODE --confirm=NODE',
  options: { confirm: { value: 'NODE', help: 'Repeat the node name to confirm' }, ...CHANGE_OPTIONS },
  details: [
    'The node immediately loses power or access, without stopping its resources first. The resources fail over ' +
      'once the fencing is verified. For a node that still responds, use standby instead.',
  ],
  examples: ['nyxctl node fence nyx-secondary --confirm=nyx-secondary'],
  async run(context, [node = ''], options) {
    const confirm = options.value('confirm');
    if (confirm === null) {
      throw new UsageError(
        `Fencing ${node} takes effect immediately, without stopping its resources first.`,
        `To confirm: nyxctl node fence ${node} --confirm=${node}`,
      );
    }
    if (confirm !== node) {
      throw new NyxError('NYX_CLUSTER_CONFIRMATION', `--confirm=${confirm} does not match the node to fence, ${node}.`);
    }
    return runChange(context, options, {
      ask: (wait) => context.api().fence(node, confirm, wait),
      next: 'status',
    });
  },
};
