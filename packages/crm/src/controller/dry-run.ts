/**
 * The dry run of a command. The real apply functions run the command on a copy of the state, and the scheduler's
 * results before and after are compared. So a command that the replica would refuse is refused here with the same
 * message.
 */
import { type ClusterModel, type Consequences, consequences } from '@nyx/scheduler';
import type { ClusterCommand, Requester } from '../contract/commands.ts';
import { clusterModel } from './planning/cluster-model.ts';
import { applyMessage } from './replica/apply.ts';
import { adoptConfiguration, commitProposals } from './replica/changes.ts';
import type { ApplyContext, Environment, Refusal } from './replica/context.ts';
import type { ClusterState } from './state/cluster-state.ts';

/** One member's view of the cluster, as plain data. */
export interface DryRunBasis extends Pick<ApplyContext, 'partitionRole' | 'members' | 'sender'> {
  readonly state: ClusterState;
  readonly epochMs: number;
  readonly quorate: boolean;
}

/** Omits the event log, which is the largest part of the state and is not needed for a dry run. */
export const dryRunBasisOf = (
  { state, partitionRole, members, sender, writer }: ApplyContext,
  quorate: boolean,
): DryRunBasis => ({
  state: { ...state, journal: [] },
  partitionRole,
  members,
  sender,
  epochMs: writer.epochMs,
  quorate,
});

type DryRunResult =
  | { readonly refusal: Refusal; readonly consequences: null }
  | { readonly refusal: null; readonly consequences: Consequences };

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
  if (command.type === 'recover' && (rest.partitionRole === 'apart' || !quorate)) {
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
  if (state.version) adoptConfiguration(context);
  const before = modelOf(context, quorate);
  applyMessage(context, { type: 'command', commandId: 'rehearsal', command, requester });
  for (const consequence of context.consequences)
    if (consequence.type === 'refused') return refused(consequence.refusal);
  commitProposals(context);
  const after = modelOf(context, quorate);
  if (!before || !after)
    return refused({ code: 'NYX_CLUSTER_NOT_READY', message: 'this node has not received the cluster state yet' });
  // Ending maintenance mode discards the resource history, to probe again. Assume that the probes find no change.
  const assumed = command.type === 'maintenance' ? { ...after, history: before.history } : after;
  return { refusal: null, consequences: consequences(before, assumed) };
}

const refused = (refusal: Refusal): DryRunResult => ({ refusal, consequences: null });

const modelOf = ({ state, configuration, writer: { epochMs } }: ApplyContext, quorate: boolean): ClusterModel | null =>
  configuration && clusterModel({ state, configuration, epochMs, quorate });
