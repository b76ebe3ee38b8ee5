/** `move` and `cleanup`: move a resource to another node, and clear recorded failures. */
import { CHANGE_OPTIONS, runChange } from '../change.ts';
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
  options: { node: { value: 'NODE', help: 'Clear only the failures on the given node' }, ...CHANGE_OPTIONS },
  details: [
    'The cluster then tries the failed resources again. Without RESOURCE, clears the failures of all resources.',
  ],
  examples: ['nyxctl cleanup res_nginx', 'nyxctl cleanup --node nyx-primary'],
  async run(context, [resource = null], options) {
    return runChange(context, options, {
      ask: (wait) => context.api().cleanup(resource, options.value('node'), wait),
      next: 'status',
    });
  },
};
