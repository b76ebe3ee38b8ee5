/** `node fence` and `node power-on`. Fencing interrupts services, so its node name must be given twice. */
import { marked, NyxError } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import { CHANGE_OPTIONS, runChange } from '../changes/change.ts';
import type { Command } from '../command.ts';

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
        marked`To confirm: [[nyxctl node fence ${node} --confirm=${node}]]`,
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

export const powerOn: Command = {
  argumentsUsage: 'NODE [DEVICE]',
  options: CHANGE_OPTIONS,
  details: [
    'Uses the fence device that powered the node off, unless you name another one. The command is refused while a ' +
      'fencing of the node is in progress, or an earlier order can still switch its power.',
    'The command returns when the device has switched the power on. The node rejoins after it has booted.',
  ],
  examples: ['nyxctl node power-on nyx-secondary'],
  run: (context, [node = '', device], options) =>
    runChange(context, options, { ask: (wait) => context.api().powerOn(node, device, wait), next: 'status --watch' }),
};
