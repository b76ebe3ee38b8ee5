/** `adopt`: hands the resources from Pacemaker on the same hosts to Nyx, or back, without stopping any of them. */
import { marked } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import type { Command } from '../command.ts';
import { giveBack } from '../handover/give-back.ts';
import { exclusively, refuseFor } from '../handover/handover.ts';
import { takeOver } from '../handover/take-over.ts';
import { YES } from '../terminal/confirmation.ts';

export const adopt: Command = {
  argumentsUsage: '',
  options: {
    undo: { help: "Start Pacemaker again, restore DRBD's files, and hand the resources back" },
    'drbd-fencing': { help: "Set DRBD's fencing policy to resource-and-stonith without asking" },
    'keep-drbd-handlers': { help: 'Confirm that the DRBD handlers that Nyx cannot judge work without Pacemaker' },
    'accept-data-loss': { help: 'Import replicated or shared data although the cluster has no fencing' },
    timeout: { value: 'DURATION', help: 'Maximum time for each wait (default: 120s)' },
    ...YES,
  },
  details: [
    marked`Run this on one node, after \`nyxctl import\` and \`nyxctl join\`. The command imports what has changed in Pacemaker, checks the ` +
      'replicas, their handlers and the fence devices, and shows its steps. On a terminal, it asks for confirmation.',
    "It then puts Pacemaker in maintenance mode, replaces DRBD's handlers and lets Nyx manage the resources. Finally it stops and " +
      'disables Pacemaker, Corosync and pcsd on all nodes, and moves the console to port 2224. No resource is stopped.',
    'If the command is interrupted, run it again, with or without --undo.',
  ],
  examples: ['nyxctl adopt', 'nyxctl adopt --yes --drbd-fencing', 'nyxctl adopt --undo'],
  async run(context, _given, options) {
    if (context.isRemote)
      throw new UsageError(
        'adopt needs access to the local Pacemaker and does not work with --url.',
        'Run it on a cluster node.',
      );
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const handover = { context, options, api: context.api(), timeoutMs, lock: { members: 0 } };
    const { configuration, manager } = await handover.api.status();
    if (configuration.version === 0)
      refuseFor([marked`Run \`nyxctl join ADDRESS\` on the other nodes first: ${manager.reason}`]);
    return exclusively(handover, options.has('undo') ? giveBack : takeOver);
  },
};
