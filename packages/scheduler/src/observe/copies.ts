/** Derives the copies of a slot, and the recovery that each is due, from its states on the nodes. */

import type { Slot } from '../compile/slot.ts';
import { isHardError } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OnFail } from '../model/on-fail.ts';
import { type ActiveState, type Failure, isActive } from './instance-state.ts';
import { followMigration } from './migration.ts';
import type { Copy, Migration } from './observation.ts';
import type { Report } from './reports.ts';

/** The recovery of the copy itself. `block`, `stop`, `standby` and `fence` also have effects beyond it. */
const RECOVERIES: Readonly<Record<OnFail, Copy['recovery']>> = {
  ignore: null,
  demote: 'demote',
  restart: 'stop',
  block: 'stop',
  stop: 'stop',
  standby: 'stop',
  fence: 'stop',
};

function recoveryOf(failures: readonly Failure[]): Copy['recovery'] {
  const due = failures.map(({ record, onFail }) => (isHardError(record) ? 'stop' : RECOVERIES[onFail]));
  return due.includes('stop') ? 'stop' : due.includes('demote') ? 'demote' : null;
}

function copyOf({ instance }: Slot, node: string, state: ActiveState): Copy {
  const failures = state.kind === 'failed' ? state.failures : [];
  const hasFailed = (operation: string): boolean => failures.some(({ record }) => record.operation === operation);
  const mayBePromoted = state.level !== 'started';
  return {
    node,
    role: mayBePromoted ? 'Promoted' : instance?.clone.isPromotable ? 'Unpromoted' : 'Started',
    recovery: state.level === 'undemoted' ? 'stop' : recoveryOf(failures),
    hasFailedStop: hasFailed('stop'),
    hasFailedDemotion: state.level === 'undemoted',
    isRoleInDoubt: mayBePromoted && state.kind === 'failed',
  };
}

const STARTED: ActiveState = { kind: 'running', level: 'started', ignored: null };

/** `reports` are the slot's own. The copies are sorted by node name. */
export function copiesOf(
  model: ClusterModel,
  slot: Slot,
  reports: readonly Report[],
): { readonly copies: readonly Copy[]; readonly migration: Migration | null } {
  const copies = new Map<string, Copy>();
  for (const { node, state } of reports) if (isActive(state)) copies.set(node.name, copyOf(slot, node.name, state));
  const { migration, toStop } = followMigration(model, reports);
  if (migration?.stage === 'received') copies.delete(migration.source);
  if (migration?.stage === 'sent') copies.set(migration.target, copyOf(slot, migration.target, STARTED));
  for (const node of toStop)
    copies.set(node, { ...(copies.get(node) ?? copyOf(slot, node, STARTED)), recovery: 'stop' });
  return { copies: [...copies.values()].sort((left, right) => (left.node < right.node ? -1 : 1)), migration };
}
