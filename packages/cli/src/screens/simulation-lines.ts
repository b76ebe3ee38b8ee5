/**
 * Formats a simulation: the assumptions, the resources, the planned changes, the executed actions, and the resources
 * afterward.
 */
import type { Simulation, SimulationRequest } from '@nyx/contract';
import { printable } from '@nyx/foundation';
import type { DescribedEntry, SimulatedAction, SimulatedResource, SimulatedTransition } from '@nyx/scheduler';
import type { Styles } from '../terminal/terminal.ts';
import { alignColumns } from './table.ts';

/** Formats the request's assumptions. Returns no lines if there are none. */
export function assumptionLines(
  { failures, fencingFails }: SimulationRequest,
  { assumed }: Simulation,
): readonly string[] {
  const lines = [
    ...assumed,
    ...failures.map((failure) => `the next result is ${failure}`),
    ...fencingFails.map((node) => `fencing of ${node} fails`),
  ];
  return lines.length === 0 ? [] : ['Assumed:', ...lines.map((line) => `  * ${printable(line)}`), ''];
}

const resourceLines = (resources: readonly SimulatedResource[]): readonly string[] =>
  alignColumns(
    resources.map(({ resource, role, nodes, condition }) => [
      `  * ${printable(resource)}`,
      printable([role, ...nodes].join(' ')),
      condition ?? '',
    ]),
  );

const place = (role: string | null, node: string | null): string =>
  [role, node].filter((word) => word !== null).join(' ');

/** Describes a change of role and node as briefly as possible. */
function moveWords({ fromRole, fromNode, toRole, toNode }: DescribedEntry): string {
  const from = place(fromRole, fromNode);
  const to = place(toRole, toNode);
  if (from === '' || to === '') return from || to;
  if (fromNode !== toNode) return `${from} -> ${to}`;
  return fromRole === toRole ? to : `${fromRole} -> ${to}`;
}

function summaryLines(summary: readonly DescribedEntry[]): readonly string[] {
  if (summary.length === 0) return ['  * No changes'];
  return alignColumns(
    summary.map((entry) => [
      `  * ${entry.verb}`,
      printable(entry.resource ?? `(${entry.fenceOperation}) ${entry.node}`),
      entry.resource === null ? '' : `( ${printable(moveWords(entry))} )`,
      `${entry.blocked ? 'blocked  ' : ''}${entry.reason === null ? '' : `because ${printable(entry.reason)}`}`,
    ]),
  );
}

function actionWords(action: SimulatedAction): string {
  const { kind, operation, resource, node, intervalMs, notify, id } = action;
  switch (kind) {
    case 'pseudo':
      return `Pseudo action: ${id}`;
    case 'fence':
      return `Fencing ${node} (${operation})`;
    case 'shutdown':
      return `Cluster action: shutdown on ${node}`;
    case 'clearFailCount':
      return `Cluster action: clear failures of ${resource} on ${node}`;
    case 'deleteHistory':
      return `Cluster action: delete history of ${resource} on ${node}`;
    case 'cancel':
      return `Resource action: ${resource} cancel=${intervalMs} on ${node}`;
    case 'notify':
      return `Resource action: ${resource} notify ${notify?.type} ${notify?.operation} on ${node}`;
    default:
      return `Resource action: ${resource} ${operation}${intervalMs > 0 ? `=${intervalMs}` : ''} on ${node}`;
  }
}

function executionLine(action: SimulatedAction, styles: Styles): string {
  const words = printable(actionWords(action));
  if (action.outcome === 'failed') return `  * ${words}  ${styles.bad('failed')}`;
  return action.outcome === 'skipped' ? styles.dim(`  * ${words}  skipped`) : `  * ${words}`;
}

const scoreLines = ({ scores }: SimulatedTransition): readonly string[] => [
  '',
  'Scores:',
  ...scores.map(
    ({ resource, node, score }) => `  * ${printable(resource)} on ${printable(node)}: ${scoreWords(score)}`,
  ),
];

const INFINITY = 1_000_000;
const scoreWords = (score: number): string =>
  score >= INFINITY ? 'INFINITY' : score <= -INFINITY ? '-INFINITY' : String(score);

export interface SimulationScreen {
  readonly scores: boolean;
  readonly styles: Styles;
}

/** Formats the complete simulation result. */
export function simulationLines(simulation: Simulation, { scores, styles }: SimulationScreen): readonly string[] {
  const { before, remarks, transitions, settled, after } = simulation;
  const ran = after !== null;
  const rounds = transitions.flatMap((transition, index) => [
    '',
    transitions.length > 1 ? `Transition ${index + 1}:` : 'Transition:',
    ...summaryLines(transition.summary),
    ...(scores ? scoreLines(transition) : []),
    ...(ran && transition.actions.length > 0
      ? ['', 'Executed:', ...transition.actions.map((action) => executionLine(action, styles))]
      : []),
  ]);
  return [
    'Resources:',
    ...resourceLines(before),
    ...(remarks.length === 0 ? [] : ['', 'Warnings:', ...remarks.map((remark) => `  * ${printable(remark)}`)]),
    ...rounds,
    ...(after === null ? [] : ['', 'Resources afterwards:', ...resourceLines(after)]),
    ...(settled === false ? ['', styles.bad('Actions still remain after the last simulated transition.')] : []),
  ];
}

const quoted = (text: string): string => `"${printable(text).replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`;

const COLORS: Readonly<Record<string, string>> = {
  pseudo: 'color="orange" fontcolor="orange"',
  fence: 'color="red" fontcolor="red"',
  shutdown: 'color="blue" fontcolor="blue"',
};

const nodeLine = ({ id, kind, reason }: SimulatedAction): string => {
  const tooltip = reason === null ? '' : ` tooltip=${quoted(reason)}`;
  return `  ${quoted(id)} [ ${COLORS[kind] ?? 'color="green" fontcolor="black"'}${tooltip} ]`;
};

/** Returns the actions and their ordering as a Graphviz graph. Names are escaped, so that none can break the syntax. */
export const graphDot = (
  actions: readonly SimulatedAction[],
  edges: SimulatedTransition['edges'],
): readonly string[] => [
  'digraph "plan" {',
  ...actions.map(nodeLine),
  ...edges.map(({ first, then }) => `  ${quoted(first)} -> ${quoted(then)}`),
  '}',
];
