/**
 * What a command would lead to: it is carried out on a copy of the state, by the functions that would carry it out, and the scheduler is
 * asked before and after. So what is refused is refused here too, with the same words.
 */
import { type ClusterModel, type Consequences, consequences } from '@nyx/scheduler';
import type { ClusterCommand, Requester } from '../contract/commands.ts';
import { clusterModel } from './planning/cluster-model.ts';
import { applyMessage } from './replica/apply.ts';
import { adoptConfiguration, commitProposals } from './replica/changes.ts';
import type { ApplyContext, Environment, Refusal } from './replica/context.ts';
import type { ClusterState } from './state/cluster-state.ts';

/** The cluster as one member knows it, as plain data. */
export interface RehearsalBasis extends Pick<ApplyContext, 'standing' | 'members' | 'sender'> {
  readonly state: ClusterState;
  readonly epochMs: number;
  readonly quorate: boolean;
}

/** The journal stays away: nobody looks back there, and it is the largest part of the state. */
export const basisOf = (
  { state, standing, members, sender, writer }: ApplyContext,
  quorate: boolean,
): RehearsalBasis => ({
  state: { ...state, journal: [] },
  standing,
  members,
  sender,
  epochMs: writer.epochMs,
  quorate,
});

type Rehearsal =
  | { readonly refusal: Refusal; readonly consequences: null }
  | { readonly refusal: null; readonly consequences: Consequences };

/** Carries the command out on the state of the basis, which is changed by it: within a process, it takes a copy. */
export function rehearse(
  { state, epochMs, quorate, ...rest }: RehearsalBasis,
  environment: Environment,
  command: ClusterCommand,
  asker: Requester,
): Rehearsal {
  // Such members first agree on a state, which may be another one than this node has.
  if (command.type === 'recover' && (rest.standing === 'apart' || !quorate)) {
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
  applyMessage(context, { type: 'command', commandId: 'rehearsal', command, asker });
  for (const consequence of context.consequences)
    if (consequence.type === 'refused') return refused(consequence.refusal);
  commitProposals(context);
  const after = modelOf(context, quorate);
  if (!before || !after)
    return refused({ code: 'NYX_CLUSTER_NOT_READY', message: 'this node has not received the cluster state yet' });
  // The end of a maintenance forgets what runs, to look anew. It is taken to be found as it was left, not to be stopped.
  const found = command.type === 'maintenance' ? { ...after, history: before.history } : after;
  return { refusal: null, consequences: consequences(before, found) };
}

const refused = (refusal: Refusal): Rehearsal => ({ refusal, consequences: null });

const modelOf = ({ state, configuration, writer: { epochMs } }: ApplyContext, quorate: boolean): ClusterModel | null =>
  configuration && clusterModel({ state, configuration, epochMs, quorate });
