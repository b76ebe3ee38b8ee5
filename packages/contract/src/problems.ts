/**
 * Identifies and ranks problems, and derives the state of the cluster from them.
 *
 * This module is also `@nyx/contract/problems`, for the programs that read a verdict or stand in for the manager. It
 * imports no schemas, so that `nyxctl` starts quickly.
 */
import {
  capitalized,
  inEnglish,
  joinSentences,
  selectedLanguage,
  spansOf,
  stepsOf,
  t,
  toEnglish,
  translated,
  withPeriod,
} from '@nyx/foundation';
import { PROBLEM_KINDS, type ProblemKind } from './problem-kinds.ts';
import type { StatusView } from './status-view.ts';
import type {
  ClusterVerdict,
  Countdown,
  HealthProblem,
  HealthSeverity,
  HealthState,
  NextStep,
  StepAction,
} from './verdict.ts';

/** A next step before its text is divided into steps. */
export type StepDraft = Omit<NextStep, 'steps'>;

/** A problem before it has an id and an acknowledgment. The defaults describe a warning that degrades the cluster. */
export interface ProblemDraft {
  readonly kind: ProblemKind;
  /**
   * A list of the values that identify the cause, in any language and on any node. A change ends an acknowledgment. It is
   * only hashed, and its type keeps other code from reading it.
   */
  readonly identity: object;
  readonly state?: HealthState;
  readonly severity?: HealthSeverity;
  readonly code?: string;
  readonly summary: string;
  /** Sentences or complete clauses. Of a critical problem, only the error or the first cause is shown at once. */
  readonly causes?: readonly (string | null | undefined)[];
  /** The summary is enough in an emergency, so all causes become details. */
  readonly isSelfExplanatory?: boolean;
  /** Sentences that are shown on request, after the remaining causes. */
  readonly details?: readonly (string | null | undefined)[];
  readonly countdown?: Countdown | null;
  /** The output of an agent, which is quoted as it is. */
  readonly error?: string;
  /** `null` only if Nyx is handling the problem. */
  readonly nextStep: StepDraft | null;
  /** The node that has reported the problem. A command that names no host runs there, and by default on the node that is asked. */
  readonly reportedBy?: string;
  /** The next step changes the configuration, which the cluster refuses at times. */
  readonly needsChange?: true;
  readonly services?: readonly string[];
  readonly nodes?: readonly string[];
  readonly failure?: NonNullable<HealthProblem['failure']>;
}

/** The short form of a problem that has a code in the error catalog. The verdict completes it. */
export interface Warning {
  readonly code: string;
  readonly message: string;
  /** How to fix the problem, with a command if there is one. */
  readonly remedy: string;
}

/**
 * A problem that a node has found, and reports to the other members (decision 0105). It is complete, so a member can show
 * it without knowing its code. Reports with the same code, subject and nodes are one problem.
 */
export interface NodeProblem extends Warning {
  /** The affected nodes, which the message must name. Empty for a problem of the whole cluster. */
  readonly nodes: readonly string[];
  /** Identifies the cause, so a change ends an acknowledgment. The default is the English message. */
  readonly subject?: string;
  readonly isCritical?: boolean;
}

/** Makes a problem of `node` from an error whose message does not name the node. */
export const problemOn = (node: string, { code, message, remedy }: Warning): NodeProblem => ({
  code,
  message: t`${node} reports: ${message}`,
  remedy,
  nodes: [node],
});

export const nextStepOf = (
  text: string,
  action: (Pick<StepAction, 'type'> & Partial<StepAction>) | null = null,
): StepDraft => ({
  text,
  action: action && { type: action.type, resource: action.resource ?? null, node: action.node ?? null },
});

export const draftOf = ({ code, message, remedy }: Warning): ProblemDraft => ({
  kind: 'warning',
  identity: [code],
  code,
  summary: message,
  nextStep: nextStepOf(remedy),
});

/** FNV-1a, as six characters. */
function shortHash(text: string): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return (hash >>> 1).toString(36).padStart(6, '0');
}

/** Returns the id by which an operator acknowledges the problem. */
export function problemIdOf(draft: Omit<ProblemDraft, 'summary' | 'nextStep'>): string {
  const { kind, identity, state = 'degraded', services = [], nodes = [] } = draft;
  return `${kind}-${shortHash(JSON.stringify([identity, state, services.toSorted(), nodes]))}`;
}

/** Turns a clause into a sentence. A name at its beginning keeps its case, and in Japanese only names are Latin. */
function asSentence(text: string, names: ReadonlySet<string>): string {
  const word = /^[a-z]+(?=[ :,])/.exec(toEnglish(text))?.[0];
  const begun = word && !names.has(word) && selectedLanguage() !== 'ja' ? capitalized(text) : text;
  return withPeriod(begun);
}

/** The cluster to which a problem belongs. */
export interface ProblemContext {
  /** The names of nodes, resources and devices. */
  readonly names: ReadonlySet<string>;
  readonly nodes: readonly string[];
  readonly seenBy: string;
}

function withSteps({ text, action }: StepDraft, ownHost: string, nodes: readonly string[]): NextStep {
  const hostsOf = (hosts: string): string[] => (hosts === '*' ? [...nodes] : hosts === '?' ? [] : hosts.split(','));
  // A message that is still data cannot be divided.
  const rendered = selectedLanguage() === null ? inEnglish(() => translated(text)) : translated(text);
  const steps = stepsOf(rendered).map((step) => ({
    text: step,
    commands: spansOf(step).flatMap((span) =>
      span.kind === 'command' ? { line: span.text, hosts: hostsOf(span.hosts ?? ownHost) } : [],
    ),
  }));
  return { text, steps, action };
}

export function completeProblem(draft: ProblemDraft, context: ProblemContext): HealthProblem {
  const { state = 'degraded', severity = 'warning', services = [], nodes = [], nextStep, failure } = draft;
  const { names } = context;
  const sentencesOf = (texts: ProblemDraft['causes'] = []): readonly string[] => [
    ...new Set(texts.flatMap((text) => (text ? asSentence(translated(text), names) : []))),
  ];
  const causes = sentencesOf([draft.error && t`Error: ${draft.error}`, ...(draft.causes ?? [])]);
  const shown = draft.isSelfExplanatory ? 0 : severity === 'critical' ? 1 : causes.length;
  const details = joinSentences([...causes.slice(shown), ...sentencesOf(draft.details)]);
  const isTolerable = severity === 'warning' && state !== 'down' && state !== 'unknown';
  return {
    id: problemIdOf(draft),
    state,
    severity,
    code: draft.code ?? null,
    summary: asSentence(translated(draft.summary), names),
    cause: joinSentences(causes.slice(0, shown)) || null,
    countdown: draft.countdown ?? null,
    nextStep: nextStep && withSteps(nextStep, draft.reportedBy ?? context.seenBy, context.nodes),
    details: details || null,
    services: [...services],
    nodes: [...nodes],
    failure: failure ? { resource: failure.resource, node: failure.node, operation: failure.operation } : null,
    acknowledgeable: isTolerable && nextStep !== null,
    acknowledgment: null,
  };
}

const SEVERITIES: readonly HealthSeverity[] = ['critical', 'unknown', 'warning', 'ok'];
const STATES: readonly HealthState[] = ['down', 'unknown', 'maintenance', 'stopped', 'no-redundancy', 'degraded'];

export const worstState = (all: readonly { readonly state: HealthState }[]): HealthState =>
  STATES.find((state) => all.some((each) => each.state === state)) ?? 'healthy';

export const worstSeverity = (all: readonly { readonly severity: HealthSeverity }[]): HealthSeverity =>
  SEVERITIES.find((severity) => all.some((each) => each.severity === severity)) ?? 'ok';

const kindRank = ({ id }: HealthProblem): number => PROBLEM_KINDS.findIndex((kind) => id.startsWith(kind));

/** Ranks the problems. `resting` is the state of the cluster if all of them are acknowledged. */
export function rankProblems(
  all: readonly HealthProblem[],
  resting: HealthState,
): Pick<ClusterVerdict, 'state' | 'severity' | 'problems'> {
  const problems = all.toSorted(
    (left, right) =>
      Number(left.acknowledgment !== null) - Number(right.acknowledgment !== null) ||
      SEVERITIES.indexOf(left.severity) - SEVERITIES.indexOf(right.severity) ||
      // Lost quorum and failed fencing block the recovery from every outage, whatever state they cause themselves.
      (left.severity === 'critical' ? 0 : STATES.indexOf(left.state) - STATES.indexOf(right.state)) ||
      kindRank(left) - kindRank(right),
  );
  const open = problems.filter(({ acknowledgment }) => acknowledgment === null);
  const decisive = open.filter(({ state }, index) => index === 0 || state === 'down' || state === 'unknown');
  return { state: worstState([...decisive, { state: resting }]), severity: worstSeverity(open), problems };
}

function describeAbsence(node: string, why: 'starting' | 'down' | 'bug'): Pick<ProblemDraft, 'summary' | 'nextStep'> {
  if (why === 'starting') return { summary: t`The manager on ${node} is starting.`, nextStep: null };
  return {
    summary:
      why === 'bug'
        ? t`${node} cannot assess the cluster, because of a bug in Nyx.`
        : t`The manager on ${node} is down.`,
    nextStep: nextStepOf(t`Check the log on ${node}: [[${node}# journalctl -u nyxd -n 20]]`),
  };
}

/** Completes a status for which no manager has computed a verdict. `found` are the problems that the caller knows, and `cause` is why the manager is down, if it knows that. */
export function withUnknownVerdict(
  status: Omit<StatusView, 'verdict' | 'services'>,
  why: 'starting' | 'down' | 'bug',
  found: readonly Warning[] = [],
  cause: Warning | null = null,
): StatusView {
  const { seenBy, manager, nodes } = status;
  const nodeNames = nodes.map(({ name }) => name);
  const context = { names: new Set([seenBy, 'nyxd', ...nodeNames]), nodes: nodeNames, seenBy };
  const problem = completeProblem(
    {
      kind: 'manager',
      identity: [why],
      state: 'unknown',
      severity: why === 'down' ? 'critical' : 'unknown',
      causes: why === 'down' ? [manager.reason] : [],
      nodes: [seenBy],
      ...describeAbsence(seenBy, why),
      ...(cause && { code: cause.code, causes: [cause.message], nextStep: nextStepOf(cause.remedy) }),
    },
    context,
  );
  const others = found
    .map((each) => completeProblem({ ...draftOf(each), identity: [each.code, each.message] }, context))
    .map((each) => ({ ...each, acknowledgeable: false }));
  const verdict = { ...rankProblems([problem, ...others], 'unknown'), headline: problem.summary, takeover: null };
  return { ...status, verdict, services: [] };
}
