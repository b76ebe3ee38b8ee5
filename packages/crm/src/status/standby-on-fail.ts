/**
 * Finds the members that the scheduler has put in standby because an operation with `on-fail: standby` failed there.
 */

import type { Warning } from '@nyx/contract';
import { t } from '@nyx/foundation';
import { isInStandby, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { warning } from '../reporting/warning.ts';
import type { StatusInput } from './view-input.ts';

/** Returns their names. Excludes joining and removed nodes, which the scheduler also treats as being in standby. */
export const standingByOnFail = ({ state, configuration, plan }: StatusInput): readonly string[] =>
  (plan?.nodes ?? [])
    .filter(({ node, standby, pending }) => standby && !pending && !isInStandby(state, node))
    .map(({ node }) => node)
    .filter((name) => isNodeOnline(state, name) && configuration?.nodes.some((node) => node.name === name));

export const standbyWarnings = (input: StatusInput): Warning[] =>
  standingByOnFail(input).map((name) =>
    warning(
      'NYX_CLUSTER_STANDBY_ON_FAIL',
      t`${name} is in standby because an operation with on-fail: standby failed there`,
      t`Fix the failure on ${name}, then run: nyxctl cleanup --node ${name}`,
    ),
  );
