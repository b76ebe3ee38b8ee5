/**
 * The read-only queries that need to parse a configuration or run the scheduler.
 *
 * They all run in the query worker thread (`serve-queries.ts`), so their arguments and results are plain data.
 */

import { localDifferences, mayFollow, readValue, secretsNamed, type ValidationEnvironment } from '@nyx/config';
import {
  changedPrimitives,
  constraintsAbout,
  constraintWords,
  type DraftSource,
  documentEntry,
  draftEntryChange,
  editableEntries,
  entryDifferences,
  isTree,
  writtenValue,
} from '@nyx/config/editing';
import { withJoiningNode, withReplacedHost } from '@nyx/config/joining';
import { redactDocument } from '@nyx/config/redactor';
import type {
  CommandPlan,
  ConfigurationChange,
  ConfigurationCheck,
  ConfigurationPlan,
  PlannedCommand,
  ResourceDefinition,
  SimulationRequest,
  WhyAnswer,
  WhyNotAnswer,
} from '@nyx/contract';
import { NyxError } from '@nyx/foundation';
import {
  type ClusterModel,
  type Predictor,
  readAssumptions,
  schedule,
  simulate,
  whatIf,
  why,
  whyNot,
} from '@nyx/scheduler';
import { forecastGates } from '../dc/forecast.ts';
import { runGates } from '../dc/gates.ts';
import { cachingEnvironment, Readings } from '../environment.ts';
import { type DryRunBasis, dryRunCommand, predictRefusal } from '../member/dry-run.ts';
import { heldActionSentences } from '../member/held-actions.ts';
import { statePredictor } from '../member/state-predictor.ts';
import { configurationOf } from '../replicated/apply/commands/changes.ts';
import { explainDeferred } from './deferred-resources.ts';
import { type ChangeFacts, validationHandlers } from './validation-handlers.ts';

/** Successive queries are about the same few configurations, but rarely about the same plans. */
const readings = new Readings();
const { readDocument } = readings;
const queryEnvironment = () => cachingEnvironment(schedule, readings);

/** Predicts the effects of a configuration change. `check` is the validation result of the new configuration. */
function planOf(basis: DryRunBasis, change: ConfigurationChange, check: ConfigurationCheck): ConfigurationPlan {
  const answer = {
    changed: null,
    version: basis.state.committed.version?.sequence ?? 0,
    check,
    refusal: null,
    consequences: null,
    restartKeys: [],
    validated: null,
    unvalidated: null,
  };
  if (!check.valid) return answer;
  const requester = { by: basis.sender, reason: '' };
  const command = { type: 'configure', ...change } as const;
  // The dry run changes the state of `basis`.
  const restartKeys = restartKeysOf(basis, change.document);
  const { refusal, consequences, changed } = dryRunCommand(basis, queryEnvironment(), command, requester);
  if (refusal === null) return { ...answer, changed, consequences, restartKeys };
  const { code, message, remedy } = new NyxError(refusal.code, refusal.message, refusal);
  return { ...answer, refusal: { code, message, remedy } };
}

function restartKeysOf({ state }: DryRunBasis, document: string): readonly string[] {
  const [before, after] = [readDocument(state.committed.document, ''), readDocument(document, '')];
  return before.ok && after.ok ? localDifferences(before.configuration, after.configuration).restart : [];
}

/** Returns the primitives that `document` adds or changes on this node, or `null` if it removes the node. */
function changedHere({ state, sender }: DryRunBasis, document: string) {
  const [before, after] = [readDocument(state.committed.document, ''), readDocument(document, '')];
  if (!before.ok || !after.ok) return null;
  const { nodes } = after.configuration;
  const node = nodes.find(({ name }) => name === sender);
  if (!node) return null;
  const primitives = changedPrimitives(before.configuration, after.configuration, sender);
  return { node: { name: node.name, id: node.id }, nodeCount: nodes.length, primitives };
}

function planCommand(basis: DryRunBasis, command: PlannedCommand, by: string): CommandPlan {
  const { refusal, consequences } = dryRunCommand(basis, queryEnvironment(), command, { by, reason: '' });
  if (refusal !== null) throw new NyxError(refusal.code, refusal.message, refusal);
  return consequences;
}

/** Describes the actions of the next plan that the DC would hold back. */
function heldActions(
  cluster: Predictor,
  { at, assume: texts }: SimulationRequest,
  basis: DryRunBasis,
): readonly string[] {
  const assumptions = readAssumptions(cluster.model, texts);
  const { model } = cluster.assume(assumptions);
  const current = {
    ...basis,
    configuration: configurationOf(basis.state, { readDocument }),
    model,
    plan: schedule(model),
    schedule,
  };
  const heldNow = at === undefined && texts.length === 0 ? runGates(current).held : [];
  const { input, held } = forecastGates({ ...current, state: structuredClone(basis.state) }, assumptions.events);
  return [...new Set([...heldActionSentences(current, heldNow), ...heldActionSentences(input, held)])];
}

/** Returns the basis at another wall-clock time. The failures are older by as much. */
function later(basis: DryRunBasis, epochMs: number): DryRunBasis {
  const clusterMs = basis.state.clusterMs + epochMs - basis.epochMs;
  return { ...basis, epochMs, clusterMs, state: { ...basis.state, clusterMs } };
}

function explainPlacement(model: ClusterModel, resource: string, document: string): WhyAnswer {
  try {
    return why(model, resource);
  } catch (error) {
    return { ...explainDeferred(error, model, resource, document), actions: [], orders: [] };
  }
}

function explainAbsence(
  model: ClusterModel,
  resource: string,
  node: string,
  role: 'Promoted' | null,
  document: string,
): WhyNotAnswer {
  try {
    return whyNot(model, resource, node, role);
  } catch (error) {
    return { ...explainDeferred(error, model, resource, document), node, role, assigned: false };
  }
}

/** Returns the query handlers by name. `surroundings` describes this host, except for its agents. */
export const queryHandlers = (surroundings: Omit<ValidationEnvironment, 'agents'>) => {
  const validation = validationHandlers(surroundings);
  return {
    ...validation,
    /** The digest by which configurations are compared, or an empty string if the configuration is invalid. */
    digestOf: (document: string): string => {
      const reading = readDocument(document, '');
      return reading.ok ? reading.digest : '';
    },
    /** True if a node can switch from the first configuration to the second without a restart or a manual reload. */
    mayFollow: (before: string, after: string, gone: readonly string[]): boolean => {
      const [one, other] = [readDocument(before, ''), readDocument(after, '')];
      return one.ok && other.ok && mayFollow(one.configuration, other.configuration, gone);
    },
    /** `written` still has the version comment, so that the line numbers of errors are those of the client's file. */
    plan: (basis: DryRunBasis, change: ConfigurationChange, written: string, facts: ChangeFacts) =>
      planOf(basis, change, validation.check(written, change.origin, facts, 'host')),
    changedHere,
    planCommand,
    editableEntries,
    entryDifferences,
    draft: (basis: DryRunBasis, source: DraftSource, facts: ChangeFacts) =>
      draftEntryChange(source, { ...surroundings, ...facts }, (change, result) => planOf(basis, change, result)),
    checkCommands(basis: DryRunBasis, commands: readonly PlannedCommand[]) {
      const environment = queryEnvironment();
      return commands.map((command) => predictRefusal(basis, environment, command));
    },
    resourceDefinition,
    simulate(basis: DryRunBasis, request: SimulationRequest) {
      const cluster = statePredictor(
        request.at === undefined ? basis : later(basis, Date.parse(request.at)),
        queryEnvironment(),
      );
      const simulation = simulate(cluster, request);
      return { ...simulation, remarks: [...simulation.remarks, ...heldActions(cluster, request, basis)] };
    },
    why: explainPlacement,
    whyNot: explainAbsence,
    whatIf: (basis: DryRunBasis, texts: readonly string[]) => whatIf(statePredictor(basis, queryEnvironment()), texts),
    withJoiningNode,
    withReplacedHost,
    secretsNamed,
    redactDocument,
  };
};

export type QueryHandlers = ReturnType<typeof queryHandlers>;
export type QueryName = keyof QueryHandlers;

/**
 * Returns the redacted settings of a resource, and the constraints on it, its group or its members. Throws
 * `NYX_CLUSTER_UNKNOWN_RESOURCE`.
 */
function resourceDefinition(text: string, id: string): ResourceDefinition {
  const document = redactDocument(text);
  const { own } = documentEntry(document, 'resource', id);
  const written = writtenValue(document, own);
  const settings = isTree(written) ? written : {};
  const [, parent] = own;
  const members = isTree(settings.group) ? Object.keys(settings.group) : [];
  const about = constraintsAbout(readValue(document), [id, String(parent), ...members]);
  return { settings, constraints: constraintWords(document).filter((_, index) => about.includes(index)) };
}
