/** Determines which node would take over each running resource, for the status. */

import { primitiveOf, serviceLayout, topLevelOf, withoutNumber } from '@nyx/config';
import type { NyxErrorCode } from '@nyx/foundation';
import { handlerObstacle, volumesNeedingPacemaker } from '../health/pacemaker-handlers.ts';
import { fencingObstacle, isRuledOutWhenReady } from '../health/readiness.ts';
import type { ResourceAssessment } from '../health/services.ts';
import { hasMaintenance, obstacleTo, recordsSuccessors } from '../health/takeover.ts';
import { unavailability } from '../health/unavailable-nodes.ts';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { isBanned } from '../replicated/rules/waivers.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { effectiveOverrides } from '../replicated/state/overrides.ts';
import { usesWitness } from '../replicated/state/witness-terms.ts';
import { isUncertainGap, type RecordedGap } from '../reporting/service-events.ts';

export interface TakeoverOutlook {
  /** They name only resources that are running. */
  readonly gaps: readonly RecordedGap[];
  /** The top-level resources whose takeover depends on a promotion score that an agent has yet to set. */
  readonly uncertain: readonly string[];
  /** The node that would take over but has failed a check, by top-level resource. */
  readonly unready: ReadonlyMap<string, string>;
  /** The node that would take over, by top-level resource. */
  readonly successors: ReadonlyMap<string, string>;
}

/** Only the status may read a node's problems, so the DC's result does not include this. */
const hasWatchdogFailed = ({ state }: ConfiguredState, name: string): boolean =>
  reportingOf(state).nodeProblems.some(
    ({ node, problems }) =>
      node === name && problems.some(({ code }) => code === ('NYX_RING_WATCHDOG_FAILED' satisfies NyxErrorCode)),
  );

/** Returns `SERVICE NODE` for each service with a part that has failed its check on that node. */
function failedChecks({ state, configuration }: ConfiguredState): ReadonlySet<string> {
  const { usersOf } = serviceLayout(configuration);
  const pairs = reportingOf(state).nodeProblems.flatMap(({ node, problems }) =>
    problems.flatMap(({ code, subject }) => {
      const placed = code === ('NYX_HOST_CHECK_FAILED' satisfies NyxErrorCode) && primitiveOf(configuration, subject);
      return placed ? (usersOf.get(topLevelOf(placed)) ?? []).map((service) => `${service} ${node}`) : [];
    }),
  );
  return new Set(pairs);
}

/**
 * Returns the DC's last result, corrected by the checks that need no scheduler run, because that result is a second or
 * more behind the state. Without `isChecked`, only those checks apply and no takeover is promised.
 */
export function currentTakeovers(
  view: ConfiguredState,
  assessments: ReadonlyMap<string, ResourceAssessment>,
  isChecked: boolean,
): TakeoverOutlook {
  const { state, configuration } = view;
  const overrides = effectiveOverrides(state, configuration);
  const available = state.nodes
    .filter((node) => unavailability(state, node) === null)
    .map(({ name }) => name)
    .filter((name) => !overrides.some(({ kind, node }) => kind === 'maintenance' && node === name));
  const recorded = new Map(state.successors.map((each) => [`${each.resource} ${each.from}`, each.to]));
  const running = [...assessments].filter(
    ([, { health, fault, nodes }]) => health.is === 'up' && !fault && nodes.length === 1,
  );
  const failed = state.instances.filter((each) => each.failures.length > 0 || isBanned(configuration, each));
  const banned = new Set(
    failed.flatMap((each) => {
      const placed = primitiveOf(configuration, each.resource);
      return placed && isBanned(configuration, each) ? `${topLevelOf(placed)} ${each.node}` : [];
    }),
  );
  const isRechecked = (gap: RecordedGap): boolean =>
    (gap.cause === 'failures' &&
      !failed.some(({ resource, node }) => withoutNumber(resource) === gap.failedResource && node !== gap.node)) ||
    gap.cause === 'nodes-unavailable' ||
    gap.cause === 'quorum' ||
    (gap.isInMaintenance && !hasMaintenance(view)) ||
    (!usesWitness(state) && isRuledOutWhenReady(gap));
  const needingPacemaker = volumesNeedingPacemaker(view);
  const gaps: RecordedGap[] = [];
  const uncertain: string[] = [];
  const successors = new Map<string, string>();
  for (const [node, entries] of Map.groupBy(running, ([, { nodes }]) => nodes[0] ?? '')) {
    const held = entries.map(([id]) => id);
    const obstacle =
      obstacleTo(view, node) ??
      (usesWitness(state) ? null : fencingObstacle(view, node, hasWatchdogFailed(view, node)));
    if (obstacle) gaps.push({ node, resources: held, ...obstacle });
    if (obstacle || !isChecked) continue;
    const gap = state.takeoverGaps?.find((each) => each.node === node);
    const heldAmong = (ids?: readonly string[]): string[] => {
      const listed = new Set(ids);
      return held.filter((id) => listed.has(id));
    };
    const resources = heldAmong(gap?.resources);
    const doubtful = gap && isUncertainGap(gap) ? resources : heldAmong(gap?.uncertain);
    if (gap && resources.length > 0 && !isRechecked(gap) && !isUncertainGap(gap)) gaps.push({ ...gap, resources });
    uncertain.push(...doubtful);
    const stranded = new Set([...resources, ...doubtful]);
    const others = available.filter((name) => name !== node);
    for (const id of held) {
      const to = recordsSuccessors(view) ? recorded.get(`${id} ${node}`) : others.length === 1 && others[0];
      if (!to || !others.includes(to) || stranded.has(id) || banned.has(`${id} ${to}`)) continue;
      const refused = needingPacemaker.find((volume) => volume.resource === id && volume.node === to);
      if (refused) gaps.push({ node, resources: [id], ...handlerObstacle(refused) });
      else successors.set(id, to);
    }
  }
  return { gaps, uncertain, ...byReadiness(view, successors) };
}

function byReadiness(view: ConfiguredState, successors: ReadonlyMap<string, string>) {
  const failed = failedChecks(view);
  const { ready = [], unready = [] } = Object.groupBy(successors, (pair) =>
    failed.has(pair.join(' ')) ? 'unready' : 'ready',
  );
  return { successors: new Map(ready), unready: new Map(unready) };
}
