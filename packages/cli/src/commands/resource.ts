/** `move` and `cleanup`: move a resource to another node, and clear recorded failures. */
import { capitalized, isNyxError, printableMessage, withPeriod } from '@nyx/foundation';
import { CHANGE_OPTIONS, runChange } from '../changes/change.ts';
import type { Command } from '../command.ts';

export const move: Command = {
  argumentsUsage: 'RESOURCE [NODE]',
  options: CHANGE_OPTIONS,
  details: [
    'Without NODE, the resource moves to the best other node. The move leaves no constraint behind; ' +
      'only its stickiness keeps the resource on the new node.',
  ],
  examples: ['nyxctl move nyx-service', 'nyxctl move nyx-service nyx-secondary'],
  async run(context, [resource = '', node = null], options) {
    return runChange(context, options, {
      ask: (wait) => context.api().move(resource, node, wait),
      next: 'status',
    });
  },
};

export const cleanup: Command = {
  argumentsUsage: '[RESOURCE]',
  options: {
    node: { value: 'NODE', help: 'Clear only the failures on the given node' },
    yes: { help: 'Proceed even if a replica that has missed writes could be promoted' },
    ...CHANGE_OPTIONS,
  },
  details: [
    'The cluster then tries the failed resources again. Without RESOURCE, clears the failures of all resources.',
    'The resources are probed again. If that finds a copy that was started by hand, the recovery interrupts the service.',
    'If the cleanup could promote a failed replica while its last primary is not running, the command asks for confirmation.',
    'With a DRBD volume and --node, it also asks before it starts a replica that stays down to protect its writes.',
  ],
  examples: ['nyxctl cleanup res_nginx', 'nyxctl cleanup --node nyx-primary'],
  async run(context, [resource = null], options) {
    const { terminal } = context;
    const send = (acceptDataLoss: boolean) =>
      runChange(context, options, {
        ask: (wait) => context.api().cleanup(resource, options.value('node'), wait, acceptDataLoss),
        next: 'status',
      });
    try {
      return await send(options.has('yes'));
    } catch (error) {
      const isStale = isNyxError(error) && error.code === 'NYX_CLUSTER_STALE_REPLICA';
      if (!isStale || terminal.confirm === null || options.has('json')) throw error;
      terminal.note(withPeriod(capitalized(printableMessage(error.message))));
      // The remedy says how to keep the data.
      if (!(await terminal.confirm('Give up those writes?'))) throw error;
      return send(true);
    }
  },
};
