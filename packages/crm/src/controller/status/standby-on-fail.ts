/** Members that stand by although nobody has asked for it: an operation with `on-fail: standby` has failed there. The scheduler decides that. */
import type { Warning } from '../../contract/status-view.ts';
import { counts, findNode } from '../state/cluster-state.ts';
import type { StatusInput } from './view-input.ts';
import { warning } from './warning.ts';

/** Their names. The scheduler also has those stand by that are joining, or are gone from the configuration: they are none of them. */
export const standingByOnFail = ({ state, configuration, plan }: StatusInput): readonly string[] =>
  (plan?.nodes ?? [])
    .filter(({ node, standby, pending }) => standby && !pending && state.attributes[node]?.standby !== true)
    .map(({ node }) => node)
    .filter((name) => {
      const record = findNode(state, name);
      return record !== undefined && counts(record) && configuration?.nodes.some((node) => node.name === name);
    });

export const standbyWarnings = (input: StatusInput): Warning[] =>
  standingByOnFail(input).map((name) =>
    warning(
      'NYX_CLUSTER_STANDBY_ON_FAIL',
      `${name} is in standby because an operation with on-fail: standby failed there`,
      `Fix the failure on ${name}, then run: nyxctl cleanup --node ${name}`,
    ),
  );
