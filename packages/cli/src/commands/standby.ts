import { UsageError } from '../arguments/usage-error.ts';
import { CHANGE_OPTIONS, runChange, STOP_SERVICES } from '../changes/change.ts';
import { confirmDestination } from '../changes/standby-check.ts';
import type { Command, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';

/** Returns the nodes named on the command line, or `'all'` for `--all`. */
function namedNodes(words: string, given: readonly string[], options: GivenOptions): readonly string[] | 'all' {
  if (options.has('all')) {
    if (given.length > 0) throw new UsageError('--all cannot be combined with node names.');
    return 'all';
  }
  if (given.length === 0) throw new UsageError('Specify a node or --all.', `Usage: nyxctl ${words} NODE... | --all`);
  return given;
}

const ALL = { help: 'Apply to all nodes' };

export const standby: Command = {
  argumentsUsage: 'NODE... | --all',
  options: {
    all: ALL,
    yes: STOP_SERVICES,
    ...CHANGE_OPTIONS,
  },
  details: [
    'A node in standby remains a member and votes, but runs no resources until unstandby. If no other node can run a ' +
      'service, the command is refused unless you pass --yes.',
  ],
  examples: ['nyxctl standby nyx-primary', 'nyxctl unstandby --all'],
  async run(context, given, options) {
    const nodes = namedNodes('standby', given, options);
    const stopServices = options.has('yes');
    const isLeft = (node: string): boolean => nodes === 'all' || nodes.includes(node);
    const mayLeave = await confirmDestination(
      context,
      options,
      ({ resource, node }, { resources }) =>
        !isLeft(node) && resources.some(({ id, activeOn }) => id === resource && activeOn.some(isLeft)),
    );
    if (!mayLeave) return EXIT.refused;
    return runChange(context, options, {
      ask: (wait) => context.api().standby(nodes, stopServices, wait),
      next: nodes === 'all' ? 'unstandby --all' : `unstandby ${nodes.join(' ')}`,
    });
  },
};

export const unstandby: Command = {
  argumentsUsage: 'NODE... | --all',
  options: { all: ALL, ...CHANGE_OPTIONS },
  details: [
    'A resource moves back only if its preference for the node outweighs its stickiness. With the default scores, resources stay ' +
      'where they are.',
  ],
  examples: ['nyxctl unstandby --all'],
  async run(context, given, options) {
    const nodes = namedNodes('unstandby', given, options);
    return runChange(context, options, {
      ask: (wait) => context.api().unstandby(nodes, wait),
      next: 'status',
    });
  },
};
