/** `move`, `resource reload` and `cleanup`: move a resource to another node, reload it, and clear recorded failures. */
import { capitalized, isNyxError, printable, printableMessage, withPeriod } from '@nyx/foundation';
import { CHANGE_OPTIONS, runChange } from '../changes/change.ts';
import { confirmDestination, movesWith } from '../changes/standby-check.ts';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';

export const move: Command = {
  argumentsUsage: 'RESOURCE [NODE]',
  options: { yes: { help: 'Do not ask if a check of the destination has failed' }, ...CHANGE_OPTIONS },
  details: [
    'Without NODE, the resource moves to the best other node. The move leaves no constraint behind; ' +
      'only its stickiness keeps the resource on the new node.',
  ],
  examples: ['nyxctl move nyx-service', 'nyxctl move nyx-service nyx-secondary'],
  async run(context, [resource = '', node = null], options) {
    const mayMove = await confirmDestination(
      context,
      options,
      (check, status) => check.node === (node ?? check.node) && movesWith(status, check.resource, resource),
    );
    if (!mayMove) return EXIT.refused;
    return runChange(context, options, {
      ask: (wait) => context.api().move(resource, node, wait),
      next: 'status',
    });
  },
};

export const resourceReload: Command = {
  argumentsUsage: 'RESOURCE',
  options: {},
  details: [
    'Tests the configuration of nginx or Apache on each node that runs the resource, and then reloads it there without an ' +
      'interruption. Another systemd unit is reloaded with its ExecReload. If a test fails, nothing is reloaded.',
    'For a group, the command reloads the members that can reload.',
  ],
  examples: ['nyxctl resource reload page'],
  async run(context, [resource = '']) {
    const result = await context.api().reloadResource(resource);
    context.result(result);
    for (const each of result.reloaded) context.terminal.print(printable(`Reloaded ${each.resource} on ${each.node}.`));
    return EXIT.done;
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
