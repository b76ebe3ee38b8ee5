/**
 * Finds the members that the scheduler has put in standby because an operation with `on-fail: standby` failed there.
 */

import { withoutNumber } from '@nyx/config';
import { nextStepOf } from '@nyx/contract/problems';
import { t } from '@nyx/foundation';
import { isInStandby, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { listFailures } from '../replicated/state/failures.ts';
import { warning } from '../reporting/warning.ts';
import type { DetailedWarning } from './verdict/problem.ts';
import type { StatusInput } from './view-input.ts';

/** Returns their names. Excludes joining and removed nodes, which the scheduler also treats as being in standby. */
export const standingByOnFail = ({ state, configuration, plan }: StatusInput): readonly string[] =>
  (plan?.nodes ?? [])
    .filter(({ node, standby, pending }) => standby && !pending && !isInStandby(state, node))
    .map(({ node }) => node)
    .filter((name) => isNodeOnline(state, name) && configuration?.nodes.some((node) => node.name === name));

/** The step clears one resource, because a cleanup of the whole node would also clear the errors of fence devices. */
export const standbyWarnings = (input: StatusInput): DetailedWarning[] =>
  standingByOnFail(input).flatMap((node) => {
    const latest = listFailures(input.state).findLast((failure) => failure.node === node);
    // The plan is older than the cleanup.
    if (!latest) return [];
    const resource = withoutNumber(latest.resource);
    const message = t`${node} is in standby because an operation with on-fail: standby failed there`;
    const remedy = t`Fix the cause on ${node}, then run: [[nyxctl cleanup ${resource} --node ${node}]]`;
    const nextStep = nextStepOf(remedy, { type: 'cleanup', resource, node });
    return [{ ...warning('NYX_CLUSTER_STANDBY_ON_FAIL', message, remedy), problem: { nextStep, nodes: [node] } }];
  });
