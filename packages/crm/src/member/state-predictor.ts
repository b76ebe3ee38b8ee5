/** Answers `what-if` for a running cluster: applies the assumptions to a copy of the state, and predicts as for a dry run. */

import { nameInState, primitiveOf } from '@nyx/config';
import { withAssumedEdits } from '@nyx/config/editing';
import { assert, assertNever, NyxError } from '@nyx/foundation';
import {
  type AssumedEdit,
  type AssumedEvent,
  type Assumptions,
  applyPlan,
  type Faults,
  hasWork,
  type InjectedNodeState,
  isReplacedBy,
  type OperationOutcome,
  type Predictor,
  type Settled,
} from '@nyx/scheduler';
import { OCF } from '@nyx/scheduler/replay';
import { assumeNode } from '../dc/forecast.ts';
import { adoptConfiguration } from '../replicated/apply/commands/changes.ts';
import { decideFence } from '../replicated/apply/commands/fence-requests.ts';
import { decideCleanup, decideMove } from '../replicated/apply/commands/requests.ts';
import type { Environment, RequestOutcome } from '../replicated/apply/context.ts';
import { beginOperation } from '../replicated/apply/instances/operations.ts';
import { type AttributeScope, withChange } from '../replicated/state/agent-attributes.ts';
import { findNode } from '../replicated/state/cluster-state.ts';
import { findInstance, type OperationInFlight } from '../replicated/state/instance.ts';
import { isoTime } from '../replicated/state/writer.ts';
import type { Refusal } from '../reporting/refusals.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { contextOf, type DryRunBasis } from './dry-run.ts';
import { moveRefusal } from './move-refusal.ts';
import { finish, type Prediction, predictedPlans } from './predicted-plans.ts';

/** The cluster must have a configuration. Modifies nothing. */
export function statePredictor(basis: DryRunBasis, environment: Environment): Predictor {
  const { configuration } = contextOf(basis, environment);
  assert(configuration, 'only a configured cluster is asked for a prediction');
  const model = clusterModel({ ...basis, configuration });
  return {
    model,
    assume(assumptions) {
      const context = contextOf(structuredClone(basis), environment);
      const start = { ...context, configuration, quorate: basis.quorate, lastSeen: { state: basis.state, model } };
      const prediction = withAssumptions(start, assumptions);
      return { model: modelOf(prediction), run: (faults) => outcomeOf(prediction, faults) };
    },
  };
}

const modelOf = (prediction: Prediction) => clusterModel({ ...prediction, epochMs: prediction.writer.epochMs });

function outcomeOf(prediction: Prediction, faults: Faults): Settled {
  const plans = predictedPlans(prediction, faults);
  const last = plans.at(-1) ?? plans[0];
  // Unfencing is not recorded, so the last plan still has it.
  const settled = last.plan.summary.every(({ blocked, fenceOperation }) => blocked || fenceOperation === 'on');
  const rounds = (settled ? plans.slice(0, -1) : plans)
    .filter(({ plan }) => hasWork(plan))
    .map(({ model, plan, faults: left }) => ({ plan, executions: applyPlan(model, plan, left).executions }));
  return { model: last.model, rounds, settled };
}

const REQUESTER = { by: 'what-if', reason: '' };

function withAssumptions(start: Prediction, { edits, events }: Assumptions): Prediction {
  const quorate = events.findLast((event) => event.kind === 'quorum')?.quorate ?? start.quorate;
  const prediction = { ...start, quorate };
  if (edits.length > 0) reconfigure(prediction, edits);
  for (const event of events) assumeEvent(prediction, event);
  return prediction;
}

function reconfigure(prediction: Prediction, edits: readonly AssumedEdit[]): void {
  const { state } = prediction;
  const { document, overrides } = state.committed;
  state.committed = {
    ...state.committed,
    document: withAssumedEdits(document, edits),
    overrides: overrides.filter((override) => !isReplacedBy(edits, override)),
  };
  adoptConfiguration(prediction);
}

function assumeEvent(prediction: Prediction, event: AssumedEvent): void {
  const { state } = prediction;
  const context = { ...prediction, requester: REQUESTER };
  const setAttribute = (scope: AttributeScope, owner: string, name: string, value: string | null): void => {
    state.agentAttributes = withChange(state.agentAttributes, { scope, owner, name, value, delayMs: 0 });
  };
  switch (event.kind) {
    case 'quorum':
      return;
    case 'node':
      return assumeNodeState(prediction, event.node, event.state);
    case 'attribute':
      return setAttribute('transient', event.node, event.name, event.value);
    case 'utilization':
      return setAttribute(
        findNode(state, event.of) ? 'capacity' : 'utilization',
        event.of,
        event.name,
        String(event.value),
      );
    case 'operation':
      return assumeResult(prediction, event);
    case 'cleanup': {
      const { resource, node = null } = event;
      return request(decideCleanup(context, { type: 'cleanup', resource, node, acceptDataLoss: true }));
    }
    case 'move':
      return request(
        moveRefusal({ ...prediction, findsCauses: true }, event.resource, event.node) ?? decideMove(context, event),
      );
    default:
      return assertNever(event, 'unhandled assumption');
  }
}

function request(outcome: RequestOutcome | Refusal): void {
  if ('code' in outcome) throw new NyxError(outcome.code, outcome.message, outcome);
  outcome.then();
}

/** The commands for these states need a vote, which the other assumptions may have made impossible. */
function assumeNodeState(prediction: Prediction, node: string, assumed: InjectedNodeState): void {
  const { state, writer } = prediction;
  const { committed } = state;
  const requested = { ...REQUESTER, at: isoTime(writer.epochMs) };
  if (assumed === 'fence') request(decideFence({ ...prediction, requester: REQUESTER }, { node, confirm: node }));
  else if (assumed === 'standby' || assumed === 'online') {
    const own = assumed === 'standby' ? { standby: true, request: requested } : { standby: false };
    state.committed = { ...committed, attributes: { ...committed.attributes, [node]: own } };
  } else if (assumed === 'maintenance' || assumed === 'managed') {
    const others = committed.overrides.filter((each) => each.kind !== 'maintenance' || each.node !== node);
    const own = assumed === 'maintenance' ? [{ kind: 'maintenance', node, resource: null, ...requested } as const] : [];
    state.committed = { ...committed, overrides: [...others, ...own] };
  } else assumeNode(state, node, assumed);
}

const KINDS: Readonly<Record<string, OperationInFlight['kind']>> = {
  start: 'start',
  stop: 'stop',
  promote: 'promote',
  demote: 'demote',
  migrate_to: 'migrateTo',
  migrate_from: 'migrateFrom',
};

/** Begins the operation and ends it at once. It replaces what is in flight for the instance. */
function assumeResult(prediction: Prediction, outcome: OperationOutcome): void {
  const { state, configuration } = prediction;
  const { node, operation, intervalMs } = outcome;
  const resource = nameInState(configuration, outcome.resource);
  const kind = intervalMs > 0 ? 'monitor' : (KINDS[operation] ?? 'probe');
  const instance = findInstance(state, resource, node);
  const ofMonitor = instance?.state === 'promoted' ? OCF.promoted : OCF.ok;
  const dispatched: OperationInFlight = {
    operationId: `assumed-${++state.callId}`,
    kind,
    resource,
    node,
    agent: primitiveOf(configuration, resource)?.primitive.agent ?? '',
    operation,
    intervalMs,
    timeoutMs: 0,
    expectedExitCode: kind === 'probe' ? OCF.notRunning : kind === 'monitor' ? ofMonitor : OCF.ok,
    parameters: {},
    secrets: {},
    meta: {},
    checkLevel: null,
    digest: null,
    asStarted: false,
    migration: null,
    clone: null,
    notify: null,
  };
  if (instance) instance.pending = [];
  beginOperation(prediction, dispatched);
  // An offline node runs no operation.
  if (findInstance(state, resource, node)?.pending.includes(dispatched)) finish(prediction, dispatched, outcome);
}
