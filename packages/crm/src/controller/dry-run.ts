/**
 * The dry run of a command. The real apply functions run the command on a copy of the state, and the scheduler's
 * results before and after are compared. So a command that the replica would refuse is refused here with the same
 * message.
 */

import { type ClusterModel, type Consequences, consequences, type GraphAction, schedule } from '@nyx/scheduler';
import type { ClusterCommand, Requester } from '../contract/commands.ts';
import type { Refusal } from '../reporting/refusals.ts';
import { gateReason } from './held-actions.ts';
import { clusterModel } from './planning/cluster-model.ts';
import { forecastGates } from './planning/forecast.ts';
import type { GateInput } from './planning/gates.ts';
import { applyMessage } from './replica/apply.ts';
import { adoptConfiguration, commitProposals } from './replica/changes.ts';
import type { ApplyContext, Environment } from './replica/context.ts';
import type { ClusterState } from './state/cluster-state.ts';

/** One member's view of the cluster, as plain data. */
export interface DryRunBasis extends Pick<ApplyContext, 'partitionRole' | 'members' | 'sender'> {
  readonly state: ClusterState;
  readonly epochMs: number;
  readonly quorate: boolean;
}

/** Omits the event log, which is the largest part of the state and is not needed for a dry run. */
export function dryRunBasisOf(context: ApplyContext, quorate: boolean): DryRunBasis {
  const { state, partitionRole, members, sender, writer } = context;
  return { state: { ...state, journal: [] }, partitionRole, members, sender, epochMs: writer.epochMs, quorate };
}

type DryRunResult =
  | { readonly refusal: Refusal; readonly consequences: null; readonly changed: null }
  | { readonly refusal: null; readonly consequences: Consequences; readonly changed: boolean };

/**
 * Applies the command to the state in the basis, and modifies that state. A caller in the manager's own process must
 * pass a copy.
 */
export function dryRunCommand(
  { state, epochMs, quorate, ...rest }: DryRunBasis,
  environment: Environment,
  command: ClusterCommand,
  requester: Requester,
): DryRunResult {
  // These members would first agree on a state, which may differ from this node's.
  if (command.type === 'recover' && (rest.partitionRole === 'non-primary' || !quorate)) {
    const message =
      'the dry run cannot predict which resources would start: the remaining nodes schedule resources only after nyxctl recover has run';
    return refused({ code: 'NYX_CLUSTER_NOT_READY', message });
  }
  const context: ApplyContext = {
    ...rest,
    state,
    environment,
    configuration: null,
    epoch: '',
    ring: '',
    ringSeq: 0,
    groupChange: 0,
    writer: { by: rest.sender, epochMs },
    consequences: [],
  };
  if (state.committed.version) adoptConfiguration(context);
  const before = modelOf(context, quorate);
  applyMessage(context, { type: 'command', commandId: 'dry-run', command, requester });
  for (const consequence of context.consequences)
    if (consequence.type === 'refused') return refused(consequence.refusal);
  const isUnchanged = context.consequences.some((each) => each.type === 'accepted' && each.acceptance.isUnchanged);
  commitProposals(context);
  const after = modelOf(context, quorate);
  const { configuration, partitionRole } = context;
  if (!before || !after || !configuration)
    return refused({ code: 'NYX_CLUSTER_NOT_READY', message: 'this node has not received the cluster state yet' });
  // Ending maintenance mode discards the resource history, to probe again. Assume that the probes find no change.
  const assumed = command.type === 'maintenance' ? { ...after, history: before.history } : after;
  const { changes, blocked } = consequences(before, assumed);
  const input = { state, configuration, partitionRole, quorate, model: assumed, schedule };
  const held = changes.length === 0 ? [] : newlyHeld({ ...input, plan: schedule(assumed) }, before);
  const others = held.filter(({ resource }) => !blocked.some((each) => each.resource === resource));
  return {
    refusal: null,
    consequences: { changes, blocked: [...blocked, ...others] },
    changed: !(isUnchanged && quorate),
  };
}

/** Returns the resources for which the command adds an action that a gate would hold back. */
function newlyHeld(after: GateInput, before: ClusterModel): Consequences['blocked'] {
  const { input, held } = forecastGates(after, []);
  const keyOf = ({ kind, recordedAs, node }: GraphAction): string => [kind, recordedAs, node].join();
  const known = new Set(held.length === 0 ? [] : schedule(before).graph.actions.map(keyOf));
  const sentences = new Map<string, string>();
  for (const { action, gate } of held) {
    if (action.recordedAs !== null && !known.has(keyOf(action)))
      sentences.set(action.recordedAs, gateReason(input, gate, action));
  }
  return [...sentences].map(([resource, sentence]) => ({ resource, sentence }));
}

const refused = (refusal: Refusal): DryRunResult => ({ refusal, consequences: null, changed: null });

const modelOf = ({ state, configuration, writer: { epochMs } }: ApplyContext, quorate: boolean): ClusterModel | null =>
  configuration && clusterModel({ state, configuration, epochMs, quorate });
