/** `remove`: permanently removes a node that has left the cluster or is powered off. */

import { editDocument } from '@nyx/crm/configuration';
import type { NodeStatus } from '@nyx/crm/contract';
import { NyxError } from '@nyx/foundation';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { removal } from '../document-entries.ts';
import { DRAFT_OPTIONS, questioner, submitDraft } from '../draft.ts';
import { EXIT } from '../exit-code.ts';
import { FORGET_COMMAND } from '../node-files.ts';

/** Node states in which the node is known to run no resources. */
const GONE: ReadonlySet<NodeStatus['state']> = new Set(['left', 'fenced', 'never-seen']);
const PRESENT: ReadonlySet<NodeStatus['state']> = new Set(['online', 'standby', 'joining']);

/** Throws if the node may still be running resources. Only the operator can confirm that an unreachable node is off. */
function refuseUnlessOff(node: NodeStatus, confirmed: string | null): void {
  const { name, state } = node;
  if (PRESENT.has(state)) {
    throw new NyxError('NYX_CLUSTER_NODE_IN_USE', `${name} is there, and takes part in the cluster.`, {
      remedy: `Have it leave first, on ${name}: systemctl disable --now nyxd. Then repeat the command.`,
    });
  }
  if (confirmed !== name) {
    throw new NyxError('NYX_CLUSTER_CONFIRMATION', `${name} has fallen silent, and may still run something.`, {
      remedy: `If you have seen that it is off: nyxctl remove ${name} --confirm=${name}`,
    });
  }
}

/**
 * Marks the node as fenced, after confirmation. Returns false if the user declines. This is a separate step because the
 * removal cannot be planned until the node is fenced.
 */
async function goOnWithout(context: CommandContext, options: GivenOptions, name: string): Promise<boolean> {
  const { terminal } = context;
  const confirm = questioner(context, options);
  if (
    confirm !== null &&
    !(await confirm(`First ${name} is taken for off, and what it ran starts elsewhere. Go on?`))
  ) {
    terminal.note('Nothing was changed.');
    return false;
  }
  await context.api().recover([name], null);
  terminal.note(`${name} counts as isolated from now on, whether or not it is removed.`);
  return true;
}

export const remove: Command = {
  summary: 'Take a node out of the cluster for good',
  argumentsUsage: 'NODE',
  argumentCount: [1, 1],
  options: { confirm: { value: 'NODE', help: 'You have seen that it is off' }, ...DRAFT_OPTIONS },
  details: [
    'The node must have left (systemctl disable --now nyxd there), or be off. What names it goes with it: constraints, and fence devices ' +
      'that have no other target.',
    'To replace a machine: remove the old one, then have the new one join. It may have the same name.',
  ],
  examples: ['nyxctl remove beta', 'nyxctl remove beta --confirm=beta'],
  async run(context, [name = ''], options) {
    const { document, version } = await context.api().configuration();
    // For an unknown node, this throws an error that lists the existing nodes.
    const edits = removal(document, 'node', name);
    const node = (await context.api().status()).nodes.find((each) => each.name === name);
    if (node && !GONE.has(node.state)) {
      refuseUnlessOff(node, options.value('confirm'));
      if (!(await goOnWithout(context, options, name))) return EXIT.refused;
    }
    const origin = `nyxctl remove ${name}`;
    const change = { document: editDocument(document, edits), origin, base: version };
    const code = await submitDraft(context, options, change);
    if (code !== EXIT.done || options.has('json')) return code;
    const { terminal } = context;
    terminal.print(
      `${name} still has the key and the secrets. If it goes into other hands, change the secrets, and: nyxctl key rotate`,
    );
    // A removed node that last ran the cluster alone can resume from its stored state if it finds its peer powered off,
    // and it can no longer be fenced. The cluster only holds back for such a node while the two can communicate.
    if (node?.state !== 'left')
      terminal.print(
        `${name} does not know this, and may start the services again. Unplug its networks until it has forgotten the cluster.`,
      );
    terminal.print(terminal.styles.dim(`Before that machine joins a cluster again, on it: ${FORGET_COMMAND}`));
    return code;
  },
};
