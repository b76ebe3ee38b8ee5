/** `stop`, `start`, `restart` and `maintenance`: operator overrides that stop resources or suspend their management. */
import { nearestWord } from '@nyx/foundation';
import { CHANGE_OPTIONS, type Change, carryOutChange } from '../change.ts';
import type { Command, CommandContext } from '../command.ts';
import { UsageError } from '../usage-error.ts';

type Verb = 'stop' | 'start' | 'restart';

const holding = (
  verb: Verb,
  description: Pick<Command, 'summary' | 'details' | 'examples'>,
  outcome: (resource: string) => Pick<Change, 'next' | 'stopsOnPurpose'>,
): Command => ({
  ...description,
  argumentsUsage: 'RESOURCE',
  argumentCount: [1, 1],
  options: CHANGE_OPTIONS,
  async run(context, [resource = ''], options) {
    return carryOutChange(context, options, {
      ask: (wait) => context.api().hold(verb, resource, wait),
      about: resource,
      ...outcome(resource),
    });
  },
});

export const stop: Command = holding(
  'stop',
  {
    summary: 'Stop a resource until somebody starts it',
    details: [
      'RESOURCE is a resource, a member of a group, a whole group or a clone. What needs it stops too. It stays stopped over restarts ' +
        'and changes of the configuration, and status says who wanted it.',
    ],
    examples: ['nyxctl stop res_nginx -m "the disk is being copied"'],
  },
  (resource) => ({ next: `start ${resource}`, stopsOnPurpose: true }),
);

export const start: Command = holding(
  'start',
  {
    summary: 'Start a resource that was stopped',
    details: [
      'It ends what stop said of RESOURCE and of everything in it. What failed is tried again by: nyxctl cleanup',
    ],
    examples: ['nyxctl start res_nginx'],
  },
  () => ({ next: 'status' }),
);

export const restart: Command = holding(
  'restart',
  {
    summary: 'Stop a resource and start it again',
    details: [
      'What needs it is restarted too. It comes back on its node, if that can run it. The cluster does both halves by itself, also where ' +
        'this command is interrupted.',
    ],
    examples: ['nyxctl restart res_nginx'],
  },
  () => ({ next: 'status' }),
);

/** Sorts `names` into nodes and resources. A name shared by a node and a resource selects both. */
async function scopeOf(
  context: CommandContext,
  names: readonly string[],
): Promise<{ readonly nodes: readonly string[]; readonly resources: readonly string[] }> {
  if (names.length === 0) return { nodes: [], resources: [] };
  const status = await context.api().status();
  const nodes = status.nodes.map(({ name }) => name);
  const resources = [...new Set(status.resources.flatMap(({ id, group }) => (group === null ? [id] : [group, id])))];
  const unknown = names.find((name) => !nodes.includes(name) && !resources.includes(name));
  if (unknown !== undefined) {
    const near = nearestWord(unknown, [...nodes, ...resources]);
    throw new UsageError(
      `${unknown} is neither a node nor a resource.`,
      near === null ? 'See the names with: nyxctl status' : `Did you mean ${near}?`,
    );
  }
  return {
    nodes: names.filter((name) => nodes.includes(name)),
    resources: names.filter((name) => resources.includes(name)),
  };
}

const maintenance = (on: boolean, description: Pick<Command, 'summary' | 'details' | 'examples'>): Command => ({
  ...description,
  argumentsUsage: '[NODE|RESOURCE...]',
  argumentCount: [0, 100],
  options: CHANGE_OPTIONS,
  async run(context, names, options) {
    const scope = await scopeOf(context, names);
    return carryOutChange(context, options, {
      ask: (wait) => context.api().maintenance({ on, ...scope }, wait),
      next: on ? ['maintenance off', ...names].join(' ') : 'status',
    });
  },
});

export const maintenanceOn: Command = maintenance(true, {
  summary: 'Leave the cluster, a node or a resource alone',
  details: [
    'Nothing of it is started, stopped, watched or repaired until maintenance off, also over restarts. What runs goes on. Without a name: ' +
      'the whole cluster.',
    'Nodes that lose each other still isolate each other. To work on the network between them, stop nyxd on every node as well: what is in ' +
      'maintenance goes on without it.',
  ],
  examples: ['nyxctl maintenance on -m "upgrade of the database"', 'nyxctl maintenance on nyx-secondary'],
});

export const maintenanceOff: Command = maintenance(false, {
  summary: 'End that, and look at everything anew',
  details: [
    'What was left alone is probed, because nobody watched it, and then brought to where it belongs. Failures from before are ' +
      'forgotten. Without a name: every maintenance there is.',
  ],
  examples: ['nyxctl maintenance off'],
});
