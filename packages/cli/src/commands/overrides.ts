/** `stop`, `start`, `restart` and `maintenance`: operator overrides that stop resources or suspend their management. */
import { marked, nearestWord } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import { CHANGE_OPTIONS, runChange } from '../changes/change.ts';
import type { Command, CommandContext } from '../command.ts';

type Verb = 'stop' | 'start' | 'restart';

const overrideCommand = (verb: Verb, description: Pick<Command, 'details' | 'examples'>): Command => ({
  ...description,
  argumentsUsage: 'RESOURCE',
  options: { yes: { help: 'Has no effect: this command never asks for confirmation' }, ...CHANGE_OPTIONS },
  async run(context, [resource = ''], options) {
    return runChange(context, options, {
      ask: (wait) => context.api().hold(verb, resource, wait),
      about: resource,
      next: verb === 'stop' ? `start ${resource}` : 'status',
    });
  },
});

export const stop: Command = overrideCommand('stop', {
  details: [
    'RESOURCE is a resource, a group member, a group or a clone. Resources that depend on it stop too. It stays stopped across ' +
      'restarts and configuration changes until you start it. The status shows who stopped it.',
  ],
  examples: ['nyxctl stop res_nginx --reason "the disk is being copied"'],
});

export const start: Command = overrideCommand('start', {
  details: [
    marked`Undoes \`nyxctl stop\` for RESOURCE and all of its members. To retry a resource that has failed: [[nyxctl cleanup]]`,
  ],
  examples: ['nyxctl start res_nginx'],
});

export const restart: Command = overrideCommand('restart', {
  details: [
    'Resources that depend on RESOURCE restart too. It starts on the same node if possible. The cluster completes the restart ' +
      'even if this command is interrupted.',
  ],
  examples: ['nyxctl restart res_nginx'],
});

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
      `Unknown node or resource "${unknown}".`,
      near === null ? marked`List the names: [[nyxctl status]]` : `Did you mean ${near}?`,
    );
  }
  return {
    nodes: names.filter((name) => nodes.includes(name)),
    resources: names.filter((name) => resources.includes(name)),
  };
}

const maintenance = (on: boolean, description: Pick<Command, 'details' | 'examples'>): Command => ({
  ...description,
  argumentsUsage: '[NODE|RESOURCE...]',
  options: CHANGE_OPTIONS,
  async run(context, names, options) {
    const scope = await scopeOf(context, names);
    return runChange(context, options, {
      ask: (wait) => context.api().maintenance({ on, ...scope }, wait),
      next: on ? ['maintenance off', ...names].join(' ') : 'status',
    });
  },
});

export const maintenanceOn: Command = maintenance(true, {
  details: [
    'In maintenance mode, resources keep running but are not started, stopped, monitored or recovered. The mode persists across ' +
      'restarts until maintenance off. Without arguments, it applies to the whole cluster.',
    'Operations that are already running are not interrupted. The command waits for them, so that you do not work beside an agent.',
    'While the whole cluster, or every resource, is in maintenance mode, lost nodes are not fenced automatically. A node that is ' +
      'still lost when maintenance mode ends is fenced then. Resources in maintenance mode keep running when nyxd is stopped.',
  ],
  examples: ['nyxctl maintenance on --reason "upgrade of the database"', 'nyxctl maintenance on nyx-secondary'],
});

export const maintenanceOff: Command = maintenance(false, {
  details: [
    'The affected resources are probed, because they were not monitored, and then started, stopped or moved as needed. Their ' +
      'earlier failures are cleared, except those of a stale replica. Without arguments, ends maintenance mode for the ' +
      'cluster and all nodes and resources.',
  ],
  examples: ['nyxctl maintenance off'],
});
