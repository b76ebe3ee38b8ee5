/**
 * `recover`: lets the operator confirm that lost nodes are powered off, so that the cluster continues without them. The
 * output shows the evidence first and the confirming command last. Only `--use-local-data` gives up DRBD data.
 */

import { isPromotable, readConfiguration, replicatedDisks } from '@nyx/config';
import type { Recovery, StatusView } from '@nyx/contract';
import { listedInFull, marked, NyxError, printable, printableMessage } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import { CHANGE_OPTIONS, runChange, TIMEOUT_DEFAULT_MS, waitOf } from '../changes/change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { recoveryLines } from '../screens/recovery-screen.ts';
import { confirmAction, YES } from '../terminal/confirmation.ts';
import { showResult } from '../terminal/output.ts';

const namesIn = (list: string | null): string[] => (list ?? '').split(',').filter((name) => name !== '');

const toMinute = (isoTime: string): string => `${isoTime.slice(0, 16).replace('T', ' ')} UTC`;

/** The manager refuses an unknown name too, but only after the plain recovery has taken effect. */
function requireKnownNames(
  document: string,
  { nodes }: StatusView,
  resources: readonly string[],
  off: readonly string[],
): void {
  const read = readConfiguration(document, 'the current configuration');
  // The last resort must not depend on this program's version, so the manager alone judges a document that it cannot read.
  if (!read.ok) return;
  const volumes = replicatedDisks(read.configuration)
    .map(({ resource }) => resource)
    .filter((resource) => isPromotable(read.configuration, resource));
  const unknownVolume = resources.find((resource) => !volumes.includes(resource));
  if (unknownVolume !== undefined)
    throw new NyxError('NYX_CLUSTER_UNKNOWN_RESOURCE', `${unknownVolume} is not a promotable DRBD volume.`, {
      remedy: volumes.length > 0 ? `Name one of these: ${listedInFull(volumes)}.` : 'Omit --use-local-data.',
    });
  const unknownNode = off.find((node) => !nodes.some(({ name }) => name === node));
  if (unknownNode !== undefined)
    throw new NyxError('NYX_CLUSTER_UNKNOWN_NODE', `The cluster has no node ${JSON.stringify(unknownNode)}.`);
}

/** Says which writes may be lost, and how the old host can do harm. */
function dataRisks(
  { at, seenBy, overrides }: StatusView,
  resources: readonly string[],
  off: readonly string[],
): string[] {
  const peers = listedInFull(off);
  const losses = resources.map((resource) => {
    const claim = overrides.find((each) => each.kind === 'promotion' && each.resource === resource);
    // An interrupted command has already replaced the peer's claim, and the date of that claim with it.
    if (claim?.node === seenBy)
      return `${resource} loses all writes that ${peers} has made alone. If you are repeating this command, its first warning still applies.`;
    return claim
      ? `${resource} loses all writes that ${claim.node} has made alone, since about ${toMinute(claim.at)}.`
      : `${resource} loses any writes that ${peers} made after its last contact with ${seenBy}. Nyx cannot tell whether there are any.`;
  });
  return [
    ...losses,
    `Configuration changes that ${peers} has made alone are overridden.`,
    `When ${peers} reconnects, DRBD can erase those extra writes on its disk too.`,
    `${peers} must not boot without a connection to ${seenBy}, because it could then run the service a second time.`,
    `If you use this option on both hosts, the later use by their clocks wins. The clock of ${seenBy} shows ${toMinute(at)}. If that is wrong, set it first.`,
  ];
}

async function useLocalData(context: CommandContext, options: GivenOptions): Promise<ExitCode> {
  const { terminal } = context;
  const api = context.api();
  const [resources, off] = [namesIn(options.value('use-local-data')), namesIn(options.value('confirm'))];
  if (resources.length === 0 || off.length === 0)
    throw new UsageError(
      '--use-local-data needs a volume, and the confirmation that its peer is off.',
      'Verify that the peer is powered off now, even if it was fenced. Then pass --confirm=NODE --use-local-data=VOLUME.',
    );
  const status = await api.status();
  requireKnownNames((await api.configuration()).document, status, resources, off);
  for (const risk of dataRisks(status, resources, off)) terminal.note(printableMessage(risk));
  const question = `Continue with the data on ${status.seenBy}, at ${toMinute(status.at)} by its clock?`;
  if (!(await confirmAction(context, options, question))) {
    terminal.note('Nothing was changed.');
    return EXIT.refused;
  }
  const awaited = (await api.recovery()).absent.map(({ name }) => name).filter((name) => off.includes(name));
  if (awaited.length > 0) {
    // After a blackout, DRBD starts only now, so even --no-wait has to wait for this step.
    const { acceptance } = await api.recover(awaited, waitOf(options) ?? { timeoutMs: TIMEOUT_DEFAULT_MS });
    terminal.print(printable(acceptance.summary));
  }
  return runChange(context, options, { ask: (wait) => api.useLocalData(resources, off, wait), next: 'status' });
}

export const recover: Command = {
  argumentsUsage: '[--confirm=NODE[,NODE...]]',
  options: {
    confirm: { value: 'NODES', help: 'Comma-separated nodes that you have verified to be off' },
    'use-local-data': {
      value: 'VOLUMES',
      help: "Continue with this node's data of these DRBD volumes; can lose writes",
    },
    ...YES,
    ...CHANGE_OPTIONS,
  },
  details: [
    'Without --confirm, changes nothing. Shows what this node is waiting for, what is known about each absent node, ' +
      'the risks, and the command to continue.',
    'With --confirm, the nodes are treated as fenced and their resources start on other nodes. The command is refused while ' +
      'any of these nodes responds on any network.',
    '--use-local-data is the last resort when the peer of a DRBD volume is permanently lost. It needs --confirm, says which ' +
      'writes may be lost, and asks. It refuses an Inconsistent or missing disk. If it is interrupted, run it again.',
  ],
  examples: ['nyxctl recover', 'nyxctl recover --confirm=nyx-primary'],
  async run(context, _given, options) {
    if (options.has('use-local-data')) return useLocalData(context, options);
    const confirm = options.value('confirm');
    if (confirm !== null) {
      const off = namesIn(confirm);
      return runChange(context, options, {
        ask: (wait) => context.api().recover(off, wait),
        next: 'status',
      });
    }
    const { terminal, program } = context;
    const recovery: Recovery = await context.api().recovery();
    if ((await context.api().status()).observing)
      return showResult(context, recovery, [
        'Nyx only observes the resources. Check their recovery in Pacemaker: crm_mon -1',
        marked`If a handover was interrupted and a node has died, run: [[${program} adopt --undo]]`,
      ]);
    return showResult(context, recovery, recoveryLines(recovery, program, terminal));
  },
};
