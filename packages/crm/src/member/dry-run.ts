/**
 * The dry run of a command. The real apply functions run the command on a copy of the state, and the predicted
 * plans with and without it are compared. So a command that the manager would refuse is refused here with the same
 * message.
 */

import {
  type ClusterConfiguration,
  floatingAddresses,
  placedPrimitives,
  serviceLayout,
  withoutNumber,
} from '@nyx/config';
import type { ClusterCommand, Requester, Warning } from '@nyx/contract';
import { t } from '@nyx/foundation';
import {
  type ClusterModel,
  type Consequences,
  consequences,
  type GraphAction,
  type Planned,
  type Schedule,
  schedule,
} from '@nyx/scheduler';
import { forecastGates } from '../dc/forecast.ts';
import type { GateInput } from '../dc/gates.ts';
import { planWithFutureScores } from '../health/future-scores.ts';
import { adoptConfiguration, commitProposals } from '../replicated/apply/commands/changes.ts';
import { recoveryRefusal } from '../replicated/apply/commands/requests.ts';
import type { ApplyContext, Environment } from '../replicated/apply/context.ts';
import { applyCommand } from '../replicated/apply-message.ts';
import { type ClusterState, withCommitted } from '../replicated/state/cluster-state.ts';
import { withLatestEvents } from '../replicated/state/reporting-data.ts';
import type { WallClock } from '../replicated/state/writer.ts';
import { renderPhrase } from '../reporting/phrases.ts';
import type { Refusal } from '../reporting/refusals.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { frozenRefusal, isAllowedWhileFrozen } from './freeze.ts';
import { gateReason } from './held-actions.ts';
import { type Prediction, predictedPlans } from './predicted-plans.ts';
import { refusalBeforeSending, type SubmissionView } from './submissions.ts';

/** What a member knows about itself when it decides whether to send a command. */
interface MemberCondition extends Pick<SubmissionView, 'quorate' | 'ready' | 'reason' | 'isRecovered' | 'clusterMs'> {
  /** The members are waiting for absent nodes before they agree on a state. */
  readonly isWaiting: boolean;
  readonly frozenBy: readonly Warning[] | null;
}

/** One member's view of the cluster, as plain data. */
export interface DryRunBasis
  extends MemberCondition,
    WallClock,
    Pick<ApplyContext, 'partitionRole' | 'members' | 'sender'> {
  readonly state: ClusterState;
}

/** Omits the event log, which is the largest part of the state and is not needed for a dry run. */
export function dryRunBasisOf(context: ApplyContext, member: MemberCondition): DryRunBasis {
  const { partitionRole, members, sender } = context;
  const { by: _, ...clock } = context.writer;
  const { quorate, ready, reason, isRecovered, isWaiting, frozenBy, clusterMs } = member;
  const condition = { quorate, ready, reason, isRecovered, isWaiting, frozenBy, clusterMs };
  const state = { ...withLatestEvents(context.state, 0), clusterMs };
  return { ...condition, state, partitionRole, members, sender, ...clock };
}

/** Returns the context in which commands and results are applied to the state of `basis`. */
export function contextOf(basis: DryRunBasis, environment: Environment) {
  const { state, partitionRole, members, sender, epochMs, utcOffsetMs } = basis;
  const context: ApplyContext = {
    state,
    partitionRole,
    members,
    sender,
    environment,
    configuration: null,
    epoch: '',
    ring: '',
    ringSeq: 0,
    groupChange: 0,
    writer: { by: sender, epochMs, utcOffsetMs },
    consequences: [],
  };
  if (state.committed.version) adoptConfiguration(context);
  return context;
}

/** Takes the command through the checks of its sender, and then applies it. Returns its refusal, or `null`. */
function submit(basis: DryRunBasis, context: ApplyContext, command: ClusterCommand, requester: Requester) {
  if (basis.frozenBy && !isAllowedWhileFrozen(command)) return frozenRefusal(basis.frozenBy, command);
  if (command.type === 'recover' && basis.isWaiting) return recoveryRefusal(context, command.confirm);
  const { state, configuration, environment } = context;
  const refusal = refusalBeforeSending(
    { ...basis, state, configuration, schedule: environment.schedule, problems: () => [], findsCauses: true },
    command,
    context,
  );
  if (refusal) return refusal;
  applyCommand(context, { type: 'command', commandId: 'dry-run', command, requester });
  return context.consequences.find((each) => each.type === 'refused')?.refusal ?? null;
}

/**
 * Returns the refusal that the command would get, or `null`. Modifies nothing. Runs the scheduler only for a move, and
 * for a standby that must not stop services.
 */
export function predictRefusal(basis: DryRunBasis, environment: Environment, command: ClusterCommand): Refusal | null {
  return submit(basis, contextOf(structuredClone(basis), environment), command, { by: basis.sender, reason: '' });
}

type DryRunResult =
  | { readonly refusal: Refusal; readonly consequences: null; readonly changed: null }
  | { readonly refusal: null; readonly consequences: Consequences; readonly changed: boolean };

/**
 * Applies the command to the state in the basis, and modifies that state. A caller in the manager's own process must
 * pass a copy.
 */
export function dryRunCommand(
  basis: DryRunBasis,
  environment: Environment,
  command: ClusterCommand,
  requester: Requester,
): DryRunResult {
  const { state, quorate } = basis;
  // These members would first agree on a state, which may differ from this node's.
  if (command.type === 'recover' && (basis.partitionRole === 'non-primary' || !quorate)) {
    const message = t`the dry run cannot predict which resources would start: the remaining nodes schedule resources only after \`nyxctl recover\` has run`;
    return refused({ code: 'NYX_CLUSTER_NOT_READY', message });
  }
  const context = contextOf(basis, environment);
  const before = { ...context, state: structuredClone(state) };
  const refusal = submit(basis, context, command, requester);
  if (refusal) return refused(refusal);
  const isUnchanged = context.consequences.some((each) => each.type === 'accepted' && each.acceptance.isUnchanged);
  commitProposals(context);
  const model = modelOf(before, quorate);
  const { configuration, partitionRole } = context;
  if (!model || !before.configuration || !configuration)
    return refused({ code: 'NYX_CLUSTER_NOT_READY', message: t`this node has not received the cluster state yet` });
  const given = { quorate, lastSeen: { state: before.state, model } };
  const withoutCommand = { ...before, ...given, configuration: before.configuration };
  const withCommand = { ...context, ...given, configuration };
  const [unchanged, changed] = [predictedPlans(withoutCommand), predictedPlans(withCommand)];
  const { changes, blocked } = consequences(unchanged, changed, {
    unblocks: command.type === 'recover' && state.nodes.every(({ condition }) => condition !== 'lost'),
    services: partsOfServices(configuration),
    configured: committedPrimitives(state, environment),
  });
  const deferred = command.type === 'configure' ? deferredByMaintenance(withoutCommand, withCommand, changed) : [];
  const [first] = changed;
  const input = { state, configuration, partitionRole, quorate, schedule, ...first };
  const held = changes.length === 0 ? [] : newlyHeld(input, unchanged[0].plan);
  const hopeful =
    changes.some(({ interrupts }) => interrupts) &&
    planWithFutureScores(configuration, first.model, first.plan, schedule);
  const uncertainty = hopeful ? t`This prediction is uncertain: ${renderPhrase(hopeful.why)}.` : null;
  const others = held.filter(({ resource }) => !blocked.some((each) => each.resource === resource));
  const kept = addressesIn(configuration, changed.at(-1) ?? first, 'nextRole');
  const dropped = addressesIn(before.configuration, unchanged[0], 'currentRole').filter((each) => !kept.includes(each));
  const removedAddresses = changes.some(({ interrupts }) => interrupts) ? dropped : [];
  return {
    refusal: null,
    consequences: {
      changes: [...changes, ...deferred],
      blocked: [...blocked, ...others],
      uncertainty,
      removedAddresses,
    },
    changed: !(isUnchanged && quorate),
  };
}

/** Returns the floating addresses that are active before or after a plan. */
function addressesIn(
  configuration: ClusterConfiguration,
  { plan }: Planned,
  role: 'currentRole' | 'nextRole',
): string[] {
  const active = new Set(
    plan.assignment.resources.filter((each) => each[role] !== 'Stopped').map(({ resource }) => withoutNumber(resource)),
  );
  return floatingAddresses(configuration).flatMap(({ resource, address }) => (active.has(resource) ? address : []));
}

function committedPrimitives({ committed }: ClusterState, environment: Environment): ReadonlySet<string> {
  const read = environment.readDocument(committed.document, '');
  return new Set(read.ok ? placedPrimitives(read.configuration).map(({ primitive }) => primitive.id) : []);
}

const partsOfServices = (configuration: ClusterConfiguration) =>
  serviceLayout(configuration).services.map(({ parts }) => parts);

/** Returns the interruptions that a change causes only when `nyxctl maintenance off` is run, after the `immediate` plans. */
function deferredByMaintenance(
  before: Prediction,
  after: Prediction,
  immediate: readonly Planned[],
): Consequences['changes'] {
  if (!after.state.committed.overrides.some(({ kind }) => kind === 'maintenance')) return [];
  const resumedPlans = ({ state, ...rest }: Prediction) => {
    const overrides = state.committed.overrides.filter(({ kind }) => kind !== 'maintenance');
    return predictedPlans({ ...rest, state: withCommitted(state, { overrides }) });
  };
  const services = partsOfServices(after.configuration);
  const { changes } = consequences([...resumedPlans(before), ...immediate], resumedPlans(after), { services });
  return changes
    .filter(({ interrupts }) => interrupts)
    .map((change) => ({ ...change, sentence: t`when maintenance mode ends, ${change.sentence}` }));
}

/** Returns the resources for which the command adds an action that a gate would hold back. */
function newlyHeld(after: GateInput, before: Schedule): Consequences['blocked'] {
  const { input, held } = forecastGates(after, []);
  const keyOf = ({ kind, recordedAs, node }: GraphAction): string => [kind, recordedAs, node].join();
  const known = new Set(before.graph.actions.map(keyOf));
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
