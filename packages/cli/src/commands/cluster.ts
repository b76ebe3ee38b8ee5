/**
 * `cluster stop` and `cluster start`: prepare a planned power-down of all hosts, and resume after it.
 *
 * A stopped cluster is a cluster in maintenance mode in which no resource is active. That mode survives a reboot, fences no
 * lost node and disarms a witness's watchdogs, so hosts and switches may go down and come back in any order.
 */
import { BY_CONFIGURATION, type CommandOutcome, type ResourceStatus, type StatusView } from '@nyx/contract';
import { listed, marked, NyxError } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { printMoves, runChange, TIMEOUT_DEFAULT_MS, WAITING_OPTIONS } from '../changes/change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { untilStatus } from '../host/node-service.ts';
import { confirmAction, YES } from '../terminal/confirmation.ts';
import { showResult } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { configuredStatus } from './listings.ts';

const ALL = { all: { help: 'Required: the command applies to all nodes' } };
const WHOLE_CLUSTER = { nodes: [], resources: [] } as const;

/** Without `--all`, the pcs commands of the same names affect only the local node. */
function requireAll(options: GivenOptions, offer: string): void {
  if (!options.has('all')) throw new UsageError('This command affects all nodes, and requires --all.', offer);
}

const isInMaintenance = ({ overrides }: StatusView): boolean =>
  overrides.some(({ kind, node, resource }) => kind === 'maintenance' && node === null && resource === null);

const mayBeActive = ({ state, node, activeOn }: ResourceStatus): boolean =>
  activeOn.length > 0 || ((state === 'maintenance' || state === 'unknown') && node !== null);

const namesOf = (resources: readonly ResourceStatus[]): string => listed(resources.map(({ id }) => id));

function refuseUnmanaged({ resources }: StatusView): void {
  const kept = resources.filter((each) => mayBeActive(each) && (!each.managed || each.state === 'maintenance'));
  if (kept.length === 0) return;
  throw new NyxError('NYX_CLUSTER_NOT_MANAGED', `${namesOf(kept)} may be running, unmanaged or in maintenance mode.`, {
    remedy: marked`Let the cluster manage all running resources first. To end maintenance mode: [[nyxctl maintenance off]]`,
  });
}

/** Ending the cluster's maintenance mode also ends that of single nodes and resources, which is someone else's work. */
function refuseOtherMaintenance({ overrides }: StatusView): void {
  const targets = overrides.flatMap(({ kind, by, node, resource }) =>
    kind === 'maintenance' && by !== BY_CONFIGURATION ? (node ?? resource ?? []) : [],
  );
  if (targets.length === 0) return;
  throw new NyxError(
    'NYX_CLUSTER_NOT_MANAGED',
    `Starting the cluster would end the maintenance of ${listed(targets)}.`,
    {
      remedy: marked`If that work is finished, run: [[nyxctl maintenance off ${targets.join(' ')}]]`,
    },
  );
}

type Errors = CommandOutcome['errors'];

/** Puts all nodes in standby at once, so that resources stop in order and none moves. Throws if one may still run. */
async function stopResources(context: CommandContext, timeoutMs: number): Promise<Errors> {
  const { outcome } = await withProgress(context, () => context.api().standby('all', true, { timeoutMs }));
  if (outcome) printMoves(context, { ...outcome, blocked: [] });
  const active = (await context.api().status()).resources.filter(mayBeActive);
  if (outcome?.settled && active.length === 0) return outcome.errors;
  const problem = active.length > 0 ? `${namesOf(active)} may still be running` : 'the cluster has not settled';
  throw new NyxError(
    outcome?.settled ? 'NYX_CLI_NOT_STOPPED' : 'NYX_API_TIMED_OUT',
    `The cluster is not stopped: ${problem}. All nodes are in standby.`,
    {
      remedy: marked`Check \`nyxctl status\`, and repeat the command. To run the services again: [[nyxctl unstandby NODE...]]`,
    },
  );
}

/** Completes the stop even if it took a fencing, because the hosts may be about to lose power. */
async function stopCluster(context: CommandContext, before: StatusView, timeoutMs: number): Promise<Errors> {
  const api = context.api();
  const errors = await stopResources(context, timeoutMs);
  await api.maintenance({ on: true, ...WHOLE_CLUSTER }, { timeoutMs });
  // Maintenance mode now keeps the resources stopped. A node that was in standby before stays in it.
  const serving = before.nodes.filter(({ standby }) => !standby).map(({ name }) => name);
  if (serving.length > 0) await api.unstandby(serving, { timeoutMs });
  return errors;
}

export const clusterStop: Command = {
  argumentsUsage: '--all',
  options: { ...ALL, ...YES, ...WAITING_OPTIONS },
  details: [
    'Stops all resources in order, without a failover, and then puts the cluster in maintenance mode. nyxd keeps running. ' +
      'You can then shut down and boot the hosts in any order: no node is fenced, and no resource starts until cluster start.',
  ],
  examples: ['nyxctl cluster stop --all --reason "power work in the server room"'],
  async run(context, _given, options): Promise<ExitCode> {
    requireAll(options, marked`To stop only this node: [[nyxctl daemon stop]]`);
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const before = await configuredStatus(context);
    refuseUnmanaged(before);
    const changed = !isInMaintenance(before);
    if (changed) refuseOtherMaintenance(before);
    if (changed && !(await confirmAction(context, options, 'Stop all services of the cluster?'))) return EXIT.refused;
    const errors = changed ? await stopCluster(context, before, timeoutMs) : [];
    await untilStatus(
      context,
      timeoutMs,
      ({ witness }) => witness?.state !== 'changing',
      () => new NyxError('NYX_API_TIMED_OUT', 'All resources are stopped, but the watchdogs are not disarmed yet.'),
    );
    showResult(context, { changed, errors }, [
      `${changed ? 'The' : 'unchanged: the'} cluster is stopped. You can shut down the hosts in any order.`,
      context.terminal.styles.dim(marked`When the hosts are back: [[${context.program} cluster start --all]]`),
    ]);
    return errors.length > 0 ? EXIT.failed : EXIT.done;
  },
};

const absentNodes = ({ nodes }: StatusView): readonly string[] =>
  nodes.filter(({ state }) => state !== 'online' && state !== 'standby').map(({ name }) => name);

const absenceError = (status: StatusView | null): NyxError =>
  new NyxError(
    'NYX_API_TIMED_OUT',
    `The cluster was not started: timed out waiting for ${status ? listed(absentNodes(status)) || 'the probes' : 'nyxd'}.`,
    {
      remedy: marked`Boot all hosts. To start without a host, which is then fenced if it is lost: [[nyxctl maintenance off]]`,
    },
  );

export const clusterStart: Command = {
  argumentsUsage: '--all',
  options: { ...ALL, ...WAITING_OPTIONS },
  details: [
    'Undoes cluster stop. Waits until all nodes are online, so that none is fenced, and ends maintenance mode. The ' +
      'resources are probed, and start in order. A node that is in standby stays in it.',
  ],
  examples: ['nyxctl cluster start --all --timeout 10min'],
  async run(context, _given, options): Promise<ExitCode> {
    requireAll(options, marked`To start only this node: [[systemctl start nyxd]]`);
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const isComplete = (status: StatusView): boolean =>
      status.configuration.version > 0 && absentNodes(status).length === 0;
    const first = await context.api().status();
    if (!isComplete(first)) context.terminal.note('Waiting until all nodes are online.');
    // After a boot, only the probes tell whether a resource is running.
    const isProbed = ({ settled, resources }: StatusView): boolean =>
      settled && resources.every(({ operation }) => operation === null);
    const status = await untilStatus(context, timeoutMs, (each) => isComplete(each) && isProbed(each), absenceError);
    if (!isInMaintenance(status))
      return showResult(context, { changed: false }, ['unchanged: the cluster is not stopped']);
    // Maintenance mode with running resources is another operator's work, not a stopped cluster.
    refuseUnmanaged(status);
    refuseOtherMaintenance(status);
    // An interrupted stop leaves all nodes in standby, and only the operator knows which of them are fit for service.
    if (status.nodes.every(({ standby }) => standby))
      context.terminal.note(
        marked`All nodes are in standby. To run the services: [[${context.program} unstandby NODE...]]`,
      );
    return runChange(context, options, {
      ask: (wait) => context.api().maintenance({ on: false, ...WHOLE_CLUSTER }, wait),
      next: 'status',
    });
  },
};
