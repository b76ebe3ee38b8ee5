/** Converts a plan and a cluster status to the format of the conformance cases. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isNyxError } from '@nyx/foundation';
import { readCib } from '../src/cib/read-cib.ts';
import type { ClusterModel } from '../src/model/cluster-model.ts';
import type { GraphAction, Schedule, SummaryEntry } from '../src/plan/schedule.ts';
import { parseMoment } from '../src/rules/calendar.ts';
import { schedule } from '../src/schedule.ts';
import { applyPlan } from '../src/simulate/apply-plan.ts';
import type { ClusterStatus, DescribedNode, DescribedResource } from '../src/status/cluster-status.ts';
import { describeStatus } from '../src/status/describe-status.ts';

/** The current time for a case that does not specify one. */
const PINNED_CLOCK_MS = Date.UTC(2026, 6, 1);

/** Returns the current time that the case in `folder` specifies. Does not read the expected results. */
export function caseClockMs(folder: string | null): number {
  for (const file of folder === null ? [] : ['case.json', 'expected.json']) {
    const path = join(folder ?? '', file);
    if (!existsSync(path)) continue;
    const now = /"now"\s*:\s*\{[^}]*"value"\s*:\s*("[^"]*"|-?\d+)/.exec(readFileSync(path, 'utf8'));
    if (now) return clockMs(JSON.parse(now[1] as string));
  }
  return PINNED_CLOCK_MS;
}

/** Converts a case's time, given as Unix seconds or a date string, to milliseconds. */
export const clockMs = (value: number | string): number =>
  typeof value === 'number' ? value * 1000 : (parseMoment(value) ?? 0);

/** Returns the model of a CIB, or `null` if the reader refuses it for a bundle, a remote node, a guest node or a ticket. */
export function modelInScope(cib: string, nowMs: number): ClusterModel | null {
  try {
    return readCib(cib, { nowMs });
  } catch (error) {
    if (isNyxError(error) && error.code === 'NYX_SCHEDULER_UNSUPPORTED') return null;
    throw error;
  }
}

export function planForComparison(model: ClusterModel) {
  const plan = schedule(model);
  const after = applyPlan(model, plan, { aftermath: false }).model;
  return { ...comparable(plan), finalStatus: statusForComparison(describeStatus(after)) };
}

function comparable(plan: Schedule) {
  const index = new Map(plan.graph.actions.map((action, place) => [action.id, place]));
  return {
    summary: plan.summary.map(summaryEntry),
    actions: plan.graph.actions.map((action) => ({ id: actionName(action) })),
    edges: plan.graph.edges.map(({ first, then }) => [index.get(first) ?? -1, index.get(then) ?? -1] as const),
  };
}

function summaryEntry(entry: SummaryEntry) {
  if (entry.verb === 'Fence') return { action: 'Fence', op: entry.fenceOperation, node: entry.node };
  return {
    action: entry.verb,
    rsc: entry.resource,
    fromRole: entry.fromRole,
    fromNode: entry.fromNode,
    toRole: entry.toRole,
    toNode: entry.toNode,
    blocked: entry.blocked,
  };
}

/** Returns the name of an action in the format of the conformance cases. */
export function actionName(action: GraphAction): string {
  switch (action.kind) {
    case 'pseudo':
      return `pseudo ${action.id.replace(/@.*$/, '')}`;
    case 'fence':
      return `fence ${action.operation} @${action.node}`;
    case 'shutdown':
      return `cluster do_shutdown @${action.node}`;
    case 'clearFailCount':
      return `cluster clear_failcount ${action.resource} @${action.node}`;
    case 'deleteHistory':
      return action.operation === 'delete'
        ? `rsc ${action.resource} delete @${action.node}`
        : `cluster lrm_delete ${action.resource} @${action.node}`;
    case 'cancel':
      return `rsc ${action.resource} cancel-${action.operation}=${action.intervalMs} @${action.node}`;
    case 'notify':
      return `rsc ${action.resource} ${action.notify?.type}-notify-${action.notify?.operation} @${action.node}`;
    default: {
      const interval = action.intervalMs > 0 ? `=${action.intervalMs}` : '';
      return `rsc ${action.resource} ${action.operation}${interval} @${action.node}`;
    }
  }
}

function nodeWords({ state }: DescribedNode): string {
  return state
    .replace(/^online$/, 'Online')
    .replace(/^(offline|unclean)/, (word) => word.toUpperCase())
    .replace(/red|yellow/, (word) => word.toUpperCase());
}

function statusForComparison(status: ClusterStatus) {
  return {
    nodes: Object.fromEntries(status.nodes.map((node) => [node.node, nodeWords(node)])),
    placements: status.resources.flatMap((resource) => placements(resource, [])),
  };
}

interface Placement {
  readonly path: readonly string[];
  readonly rsc: string;
  readonly role: string;
  readonly flags: string;
  readonly nodes: readonly string[];
}

function placements(resource: DescribedResource, path: readonly string[]): readonly Placement[] {
  if (resource.kind === 'primitive') {
    const role = [
      ...(resource.removed ? ['ORPHANED'] : []),
      ...(resource.failed ? ['FAILED'] : []),
      ...(resource.failed && resource.role !== 'Promoted' ? [] : [resource.role]),
    ].join(' ');
    const flags = resource.flags.join(', ');
    return [{ path, rsc: resource.id, role, flags, nodes: [...resource.nodes].sort() }];
  }
  const below = [...path, resource.id];
  return [
    ...resource.parts.flatMap((part) => placements(part, below)),
    ...resource.instances.map(({ role, flags, nodes }) => ({
      path: below,
      rsc: '*',
      role,
      flags: flags.join(', '),
      nodes: [...nodes].sort(),
    })),
  ];
}
