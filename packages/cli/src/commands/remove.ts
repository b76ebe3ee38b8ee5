/** `node remove`: permanently removes a node that has left the cluster or is powered off. */

import type { CommandAnswer } from '@nyx/api/client';
import { editDocument, readValue } from '@nyx/config';
import { constraintsAbout, constraintWords, entriesIn, entryNames, removal, unknownEntry } from '@nyx/config/editing';
import type { NodeStatus } from '@nyx/contract';
import { marked, NyxError } from '@nyx/foundation';
import { waitOf } from '../changes/change.ts';
import { confirmPrompt, DRAFT_OPTIONS, submitDraft } from '../changes/draft.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { RESET_NODE_COMMAND } from '../host/node-files.ts';

/** Node states in which the node is known to run no resources. */
const GONE: ReadonlySet<NodeStatus['state']> = new Set(['left', 'fenced', 'never-seen']);
const PRESENT: ReadonlySet<NodeStatus['state']> = new Set(['online', 'standby', 'joining']);

/** Throws if the node may still be running resources. Only the operator can confirm that an unreachable node is off. */
function refuseUnlessOff(node: NodeStatus, confirmed: string | null): void {
  const { name, state } = node;
  if (PRESENT.has(state)) {
    throw new NyxError('NYX_CLUSTER_NODE_IN_USE', `${name} is still a member of the cluster.`, {
      remedy: marked`Stop the node first by running on ${name}: [[systemctl disable --now nyxd]]. Then run this command again.`,
    });
  }
  if (confirmed !== name) {
    throw new NyxError('NYX_CLUSTER_CONFIRMATION', `${name} is unreachable and may still be running resources.`, {
      remedy: marked`If you have verified that the node is powered off: [[nyxctl node remove ${name} --confirm=${name}]]`,
    });
  }
}

/**
 * Marks the node as fenced, after confirmation. Returns `null` if the user declines. This is a separate step because the
 * removal cannot be planned until the node is fenced.
 */
async function markAsFenced(
  context: CommandContext,
  options: GivenOptions,
  name: string,
): Promise<CommandAnswer | null> {
  const { terminal } = context;
  const confirm = confirmPrompt(context, options);
  if (
    confirm !== null &&
    !(await confirm(
      `${name} will first be treated as powered off, and its resources will start on other nodes. Continue?`,
    ))
  ) {
    terminal.note('Nothing was changed.');
    return null;
  }
  const answer = await context.api().recover([name], waitOf(options));
  terminal.note(`${name} is now treated as fenced, even if you cancel the removal.`);
  return answer;
}

/** Lists the constraints and fence devices that were deleted with the node. */
function printDeleted({ terminal }: CommandContext, name: string, before: string, after: string): void {
  const deleted = constraintsAbout(readValue(before), [name]);
  for (const words of constraintWords(before).filter((_, index) => deleted.includes(index)))
    terminal.print(`Deleted the constraint: ${words}`);
  const kept = entryNames(after, 'fence-device');
  for (const device of entryNames(before, 'fence-device').filter((each) => !kept.includes(each)))
    terminal.print(`Deleted the fence device ${device}.`);
}

export const nodeRemove: Command = {
  argumentsUsage: 'NODE',
  options: { confirm: { value: 'NODE', help: 'Confirm that you have verified the node is off' }, ...DRAFT_OPTIONS },
  details: [
    marked`The node must have left the cluster (run \`systemctl disable --now nyxd\` on it) or be powered off. Constraints that refer to it, ` +
      'and fence devices with no other target, are removed too.',
    marked`To replace a host and keep those settings, run this instead: [[nyxctl invitation create --replace NODE]]`,
  ],
  examples: ['nyxctl node remove beta', 'nyxctl node remove beta --confirm=beta'],
  async run(context, [name = ''], options) {
    const { document, version } = await context.api().configuration();
    const origin = `nyxctl node remove ${name}`;
    if (!entriesIn(document, 'node').has(name)) {
      context.terminal.note(unknownEntry(document, 'node', name));
      return submitDraft(context, options, { document, origin, base: version });
    }
    const edits = removal(document, 'node', name);
    const node = (await context.api().status()).nodes.find((each) => each.name === name);
    let failover: CommandAnswer | null = null;
    if (node && !GONE.has(node.state)) {
      refuseUnlessOff(node, options.value('confirm'));
      failover = await markAsFenced(context, options, name);
      if (failover === null) return EXIT.refused;
    }
    const change = { document: editDocument(document, edits), origin, base: version };
    const code = await submitDraft(context, options, change, undefined, failover?.outcome);
    if (code === EXIT.refused) return code;
    printDeleted(context, name, document, change.document);
    const { terminal } = context;
    terminal.print('All sessions and invitations have ended.');
    terminal.print(
      `${name} still has the cluster key, the secrets and the password hashes. If the host leaves your control:`,
    );
    terminal.print(marked`  1. Replace the cluster key: [[nyxctl key rotate]]`);
    terminal.print(marked`  2. Change the secrets, such as the passwords of fence devices: [[nyxctl secret set NAME]]`);
    terminal.print(marked`  3. Set a new password for every user: [[nyxctl user password USER]]`);
    terminal.print(marked`  4. Replace the API tokens that clients have sent to ${name}: [[nyxctl token list]]`);
    terminal.print(
      marked`  5. Replace a site certificate and its key, and have the old one revoked: [[nyxctl certificate install --cert FILE --key FILE]]`,
    );
    // Warn unless the node left gracefully. If it last ran the cluster alone, it can restart the services from its
    // stored state when it finds its peer powered off, and the cluster can no longer fence it. The cluster guards
    // against such a node only while it can communicate with it.
    if (node?.state !== 'left')
      terminal.print(
        `${name} does not know that it was removed and may start the services again. Keep it off the network until you have reset it.`,
      );
    terminal.print(
      terminal.styles.dim(
        marked`Before that host joins a cluster again, log in to ${name} and reset it: [[${RESET_NODE_COMMAND}]]`,
      ),
    );
    return code;
  },
};
