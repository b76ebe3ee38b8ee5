/**
 * How a simulated operator understands a next step (decision 0135). The English text is what is being tested, so the operator
 * reads it, and does nothing that it does not ask for.
 */
import type { HealthProblem, StepAction } from '@nyx/contract';
import type { ClusterCommand } from '@nyx/crm/core';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { Part } from './lasting-faults.ts';

export type Task =
  Part | 'start' | 'power off' | 'stop copies' | 'manage' | 'remove target role' | 'keep configuration';

const NODES = '(node-\\d(?:(?:, | and |, and )node-\\d)*)';

/** A task applies to the nodes that its phrase names, or else to those of the problem. */
const PHRASES: readonly (readonly [phrase: string, ...Task[]])[] = [
  [`repair the system disk of ${NODES}`, 'disk'],
  ['free space on the state disk|free up space on that node', 'disk'],
  [`check the system disk, the free space in /run and the process limit on ${NODES}`, 'disk', 'launches'],
  ['fix the cause on that node', 'launches'],
  [`fix the cause(?: on ${NODES})?, then`, 'agent'],
  ['fix the error that the resource agent reports|fix the error that it logged', 'agent'],
  ['repair the fence device|account is allowed to control power', 'fence device'],
  ['repair the witness', 'witness'],
  ['reconnect the other replica|repair the replication link', 'replication'],
  ['repair the links to it', 'network'],
  [`start or reconnect (?:${NODES}|the missing nodes)`, 'network', 'start'],
  [`make sure that ${NODES} is powered on and connected`, 'network', 'start'],
  ['if it has booted, check its network', 'network', 'start'],
  [`\\bstart (?:nyx on )?${NODES}`, 'start'],
  [`if ${NODES} is off, start it`, 'start'],
  ['if nyx is not running there, start it', 'start'],
  ['start more nodes', 'start'],
  [`make sure that ${NODES} is powered off`, 'power off'],
  ['to remove the setting is-managed', 'manage'],
  ['to remove the setting target-role', 'remove target role'],
  ['manually on the other nodes', 'stop copies'],
  ['to keep the current one', 'keep configuration'],
];

const nodesIn = (text = ''): readonly string[] | null => text.match(/node-\d/g);

export const isPostponed = ({ nextStep }: HealthProblem): boolean => nextStep?.text.startsWith('First solve') === true;

/** Whether the step asks for its command only if the manual work has not solved the problem. */
export const isCommandConditional = ({ nextStep }: HealthProblem): boolean =>
  nextStep?.text.includes('If failover stays blocked') === true;

/** Whether the step makes its fencing depend on the test of a device, and that test fails. */
export function failsRequiredTest(cluster: ManagedCluster, { nextStep }: HealthProblem): boolean {
  const [, target, device = ''] =
    /Do not fence (\S+) unless `nyxctl fence-device test (\S+)`/.exec(nextStep?.text ?? '') ?? [];
  if (target === undefined) return false;
  const testers = cluster.hosts.filter(({ name, answers }) => answers && name !== target);
  return !testers.some((host) => cluster.devices.isReachable(host, target, [{ device }]));
}

/** Whether the problem names a recovery as a way out. One that can lose data is never the action of the step. */
export const offersRecovery = ({ nextStep, details }: HealthProblem): boolean =>
  /run: nyxctl recover|"Recover a node that cannot win"/.test(`${nextStep?.text} ${details}`);

/** Returns the manual work that the problem's next step asks for. */
export const tasksOf = ({ nextStep, nodes, summary }: HealthProblem) =>
  PHRASES.flatMap(([phrase, ...tasks]) => {
    const match = new RegExp(phrase, 'i').exec(nextStep?.text ?? '');
    const named = nodesIn(match?.[1]) ?? (nodes.length > 0 ? nodes : nodesIn(summary)) ?? [];
    return match ? tasks.map((task) => ({ task, nodes: named })) : [];
  });

/** Returns the command that the action sends from `host`, or `null` if it only shows something or needs a false confirmation. */
export function commandOf(cluster: ManagedCluster, host: ManagedHost, action: StepAction): ClusterCommand | null {
  const { type, node, resource } = action;
  const nodes = node === null ? [] : [node];
  switch (type) {
    case 'start':
    case 'restart':
      return { type, resource: resource ?? '' };
    case 'cleanup':
      return { type, resource, node };
    case 'unstandby':
      return { type, nodes };
    case 'end-maintenance':
      return { type: 'maintenance', begins: false, nodes, resources: resource === null ? [] : [resource] };
    case 'power-on':
      return cluster.host(node ?? '').isPowered ? null : { type, node: node ?? '' };
    case 'fence':
      return { type, node: node ?? '', confirm: node ?? '' };
    case 'recover': {
      const absent = host.manager?.core.recovery().absent.map(({ name }) => name) ?? [];
      const confirm = node === null ? absent : nodes;
      return confirm.some((name) => cluster.host(name).isPowered) ? null : { type, confirm };
    }
    case 'test-fencing':
    case 'explain':
      return null;
  }
}
