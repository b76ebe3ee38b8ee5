/**
 * A resource with a single place is found running, or promoted, on a second node. People are told, because what it keeps may be damaged, however
 * soon that ends. What becomes of the copies the scheduler decides, by `multiple-active`.
 */
import { listed } from '@nyx/foundation';
import { type EndedOperation, OCF } from '@nyx/scheduler';
import { placesOf, primitiveOf, restartsIfTwice } from '../../configuration/index.ts';
import { type ClusterState, counts, type NodeRecord } from '../state/cluster-state.ts';
import { writeEntry } from '../state/journal.ts';
import type { ApplyContext } from './context.ts';
import { isPromoted, isRunning, recordsOf } from './records.ts';
import { isCutOff } from './unfencing.ts';

/** What a probe or a monitor has said of a resource on a node. */
type Finding = Pick<EndedOperation, 'resource' | 'node' | 'status' | 'exitCode'>;

export interface Twice {
  readonly resource: string;
  readonly what: 'active' | 'promoted';
  readonly node: string;
  readonly alsoOn: readonly string[];
}

/** Where else the resource runs, or is promoted, that has just been found so; or `null`. It has not moved by that. */
export function foundTwice(
  { state, configuration }: ApplyContext,
  { resource, node, status, exitCode }: Finding,
): Twice | null {
  if (!configuration || status !== 'done' || (exitCode !== OCF.ok && exitCode !== OCF.promoted)) return null;
  // Of what was taken out nobody knows any more how many places it had, and it is stopped everywhere.
  if (!primitiveOf(configuration, resource)) return null;
  const { running, promoted } = placesOf(configuration, resource);
  if (running !== 1 && (promoted !== 1 || exitCode !== OCF.promoted)) return null;
  const isSo = (name: string): boolean => (running === 1 ? isRunning : isPromoted)(recordsOf(state, resource, name));
  const alsoOn = state.nodes.map(({ name }) => name).filter((name) => name !== node && isSo(name));
  return alsoOn.length === 0 ? null : { resource, what: running === 1 ? 'active' : 'promoted', node, alsoOn };
}

/**
 * Whether a copy that counts as running is worth an alarm. Records of a node that is away may be old, one that was cut off can change nothing, and
 * what has died, or has gone over to another node, counts as running until it was stopped. What is not managed others may move at any time: there only a probe counts.
 */
function isBeyondDoubt(state: ClusterState, resource: string, node: NodeRecord, mayHaveMoved: boolean): boolean {
  const latest = recordsOf(state, resource, node.name).at(-1);
  if (mayHaveMoved && !(latest?.operation === 'monitor' && latest.intervalMs === 0)) return false;
  const isGone = latest?.operation === 'migrate_to' || latest?.exitCode === OCF.notRunning;
  const isMigrating = state.operations.some((each) => each.resource === resource && each.migration !== null);
  return counts(node) && !isCutOff(state, node.name) && !isGone && !isMigrating;
}

/**
 * Tells people, and has every copy stop where `multiple-active` says so. Each plan is made of what is left, and to it the copy that is probed last,
 * or is slowest to stop, is the only one: so the restart is noted as one that a person has asked for is. `cause`: the entry about the finding.
 */
export function noteTwice(
  context: ApplyContext,
  twice: Twice,
  isManagedOn: (node: string) => boolean,
  cause: number,
): void {
  const { state, writer, configuration } = context;
  const { resource, what, node, alsoOn } = twice;
  const places = state.nodes
    .filter(({ name }) => name === node || alsoOn.includes(name))
    .filter((each) => isBeyondDoubt(state, resource, each, each.name !== node && !isManagedOn(each.name)))
    .map(({ name }) => name);
  if (places.length < 2 || !places.includes(node)) return;
  const seq = writeEntry(state, writer, {
    kind: 'multiply-active',
    message: `${resource} is ${what} on ${listed(places)} at the same time; only one node is allowed. Find out what started it, and check its data.`,
    node,
    resource,
    cause,
    data: { nodes: places.join(', ') },
  });
  const placed = configuration && primitiveOf(configuration, resource);
  if (!placed || !isManagedOn(node) || !restartsIfTwice(configuration, placed)) return;
  if (state.restarts.some((restart) => restart.resource === resource)) return;
  state.restarts = [...state.restarts, { resource, top: placed.group ?? resource, from: null, seq }];
}
