/**
 * The actions that an operator can take in the console, each with its API request, its dry run and its `nyxctl`
 * command.
 */
import type { CommandAnswer } from '@nyx/api/client';
import { type ApiRequest, to } from '@nyx/api/requests';
import type { HealthProblem, PlannedCommand, StepAction, UserRole } from '@nyx/contract';
import { needsAdministrator } from '@nyx/contract/problem-kinds';
import { shellWord } from '@nyx/foundation/printable';

/**
 * How disruptive an action is. `light`: easily undone. `moving`: clients notice it. `grave`: causes a lasting outage
 * or can lose data, so the operator must type the target's name.
 */
export type Weight = 'light' | 'moving' | 'grave';

export interface Act {
  readonly name:
    | 'standby'
    | 'unstandby'
    | 'move'
    | 'restart'
    | 'stop'
    | 'start'
    | 'cleanup'
    | 'start-maintenance'
    | 'end-maintenance'
    | 'acknowledge'
    | 'unacknowledge'
    | 'fence'
    | 'power-on'
    | 'confirm-off';
  readonly weight: Weight;
  /** The node, resource or problem that the action applies to; empty for the whole cluster. */
  readonly target: string;
  /** The destination node of a move. */
  readonly to: string | null;
  /** The group of a member that is stopped. */
  readonly group?: string | null;
  /** The command to check and preview. Null if the action affects no resource. */
  readonly planned: PlannedCommand | null;
  /** The form to offer if the manager objects that a service would stop, or that data could be lost. */
  readonly forced?: Act | null;
  readonly needsAdministrator?: boolean;
  readonly request: ApiRequest<CommandAnswer>;
  /** The equivalent `nyxctl` command. */
  readonly command: string;
}

/** True if the API accepts the action from a user with this role. */
export const isPermitted = (act: Act, role: UserRole | undefined): boolean =>
  role === 'administrator' || (role === 'operator' && !act.needsAdministrator);

/** Appends the reason, if there is one, to a `nyxctl` command line. */
export const withReason = (command: string, reason: string): string =>
  reason.trim() === '' ? command : `${command} --reason=${shellWord(reason.trim())}`;

type Rest = Pick<Act, 'planned' | 'request' | 'command'> &
  Partial<Pick<Act, 'to' | 'group' | 'forced' | 'needsAdministrator'>>;
const act = (name: Act['name'], weight: Weight, target: string, rest: Rest): Act => ({
  name,
  weight,
  target,
  to: null,
  ...rest,
});

export const ACTS = {
  standby: (node: string, stopServices = false): Act =>
    act('standby', stopServices ? 'grave' : 'moving', node, {
      planned: { type: 'standby', nodes: [node], stopServices },
      forced: stopServices ? null : ACTS.standby(node, true),
      request: to('POST nodes/{name}/standby', { path: { name: node }, body: { stopServices } }),
      command: `nyxctl standby ${node}${stopServices ? ' --yes' : ''}`,
    }),
  unstandby: (node: string): Act =>
    act('unstandby', 'light', node, {
      planned: { type: 'unstandby', nodes: [node] },
      request: to('POST nodes/{name}/unstandby', { path: { name: node } }),
      command: `nyxctl unstandby ${node}`,
    }),
  move: (resource: string, node: string): Act =>
    act('move', 'moving', resource, {
      to: node,
      planned: { type: 'move', resource, node },
      request: to('POST resources/{id}/move', { path: { id: resource }, body: { node } }),
      command: `nyxctl move ${resource} ${node}`,
    }),
  restart: (resource: string): Act =>
    act('restart', 'moving', resource, {
      planned: { type: 'restart', resource },
      request: to('POST resources/{id}/restart', { path: { id: resource } }),
      command: `nyxctl restart ${resource}`,
    }),
  stop: (resource: string, group: string | null): Act =>
    act('stop', 'grave', resource, {
      planned: { type: 'stop', resource },
      group,
      request: to('POST resources/{id}/stop', { path: { id: resource } }),
      command: `nyxctl stop ${resource}`,
    }),
  start: (resource: string): Act =>
    act('start', 'light', resource, {
      planned: { type: 'start', resource },
      request: to('POST resources/{id}/start', { path: { id: resource } }),
      command: `nyxctl start ${resource}`,
    }),
  /** Clears the failures of a resource, or all failures if `resource` is empty. */
  cleanup: (resource: string, node: string | null = null, acceptDataLoss = false): Act =>
    act('cleanup', acceptDataLoss ? 'grave' : 'light', resource, {
      planned: { type: 'cleanup', resource: resource || null, node, ...(acceptDataLoss && { acceptDataLoss }) },
      forced: acceptDataLoss ? null : ACTS.cleanup(resource, node, true),
      request:
        resource === ''
          ? to('POST cleanup', { body: { node, acceptDataLoss: acceptDataLoss || undefined } })
          : to('POST resources/{id}/cleanup', {
              path: { id: resource },
              body: { node, acceptDataLoss: acceptDataLoss || undefined },
            }),
      command: ['nyxctl cleanup', resource, node && `--node ${node}`, acceptDataLoss && '--yes']
        .filter(Boolean)
        .join(' '),
    }),
  /** Turns maintenance mode on or off for a resource or node, or for the whole cluster if `kind` is null. */
  maintenance: (on: boolean, target: string, kind: 'resources' | 'nodes' | null): Act =>
    act(on ? 'start-maintenance' : 'end-maintenance', on ? 'moving' : 'light', target, {
      planned: {
        type: 'maintenance',
        begins: on,
        nodes: kind === 'nodes' ? [target] : [],
        resources: kind === 'resources' ? [target] : [],
      },
      request: to('POST maintenance', { body: { on, ...(kind === null ? {} : { [kind]: [target] }) } }),
      command: `nyxctl maintenance ${on ? 'on' : 'off'}${target === '' ? '' : ` ${target}`}`,
    }),
  fence: (node: string): Act =>
    act('fence', 'grave', node, {
      needsAdministrator: true,
      planned: { type: 'fence', node, confirm: node },
      request: to('POST nodes/{name}/fence', { path: { name: node }, body: { confirm: node } }),
      command: `nyxctl node fence ${node} --confirm=${node}`,
    }),
  powerOn: (node: string): Act =>
    act('power-on', 'light', node, {
      needsAdministrator: true,
      planned: { type: 'power-on', node },
      request: to('POST nodes/{name}/power-on', { path: { name: node } }),
      command: `nyxctl node power-on ${node}`,
    }),
  confirmOff: (...nodes: string[]): Act =>
    act('confirm-off', 'grave', nodes.join(), {
      needsAdministrator: true,
      planned: { type: 'recover', confirm: nodes },
      request: to('POST recovery', { body: { confirm: nodes } }),
      command: `nyxctl recover --confirm=${nodes.join()}`,
    }),
  acknowledge: ({ id, summary }: HealthProblem): Act =>
    act('acknowledge', 'light', summary, {
      needsAdministrator: needsAdministrator({ id }),
      planned: null,
      request: to('POST acknowledgments/{id}', { path: { id } }),
      command: `nyxctl ack ${shellWord(id)}`,
    }),
  unacknowledge: ({ id, summary }: HealthProblem): Act =>
    act('unacknowledge', 'light', summary, {
      planned: null,
      request: to('DELETE acknowledgments/{id}', { path: { id } }),
      command: `nyxctl unack ${shellWord(id)}`,
    }),
} as const;

/** Returns the action that carries out a next step, or `null` if the step is not a command. */
export function actOfStep({ type, resource, node }: StepAction): Act | null {
  if (type === 'start' && resource) return ACTS.start(resource);
  if (type === 'restart' && resource) return ACTS.restart(resource);
  if (type === 'unstandby' && node) return ACTS.unstandby(node);
  if (type === 'power-on' && node) return ACTS.powerOn(node);
  if (type === 'fence' && node) return ACTS.fence(node);
  if (type === 'cleanup') return ACTS.cleanup(resource ?? '', node);
  if (type !== 'end-maintenance') return null;
  return ACTS.maintenance(false, resource ?? node ?? '', resource ? 'resources' : node ? 'nodes' : null);
}
