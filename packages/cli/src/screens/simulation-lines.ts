/**
 * Formats a simulation: the assumptions, the initial status, the planned changes, the executed actions and the final
 * status.
 */
import type { Simulation, SimulationRequest } from '@nyx/contract';
import { assertNever, formatDuration, printable } from '@nyx/foundation';
import type { Injection, SimulatedAction, SimulatedTransition, SummaryEntry } from '@nyx/scheduler';
import type { Styles } from '../terminal.ts';
import { clusterStatusLines } from './cluster-status-lines.ts';
import { alignColumns } from './table.ts';

const NODE_WORDS = {
  up: (node: string) => `${node} is online`,
  down: (node: string) => `${node} has shut down cleanly`,
  unclean: (node: string) => `${node} is lost (unclean)`,
  standby: (node: string) => `${node} is in standby`,
  online: (node: string) => `${node} is not in standby`,
  maintenance: (node: string) => `${node} is in maintenance mode`,
  managed: (node: string) => `${node} is not in maintenance mode`,
  shutdown: (node: string) => `${node} requests a shutdown`,
  fence: (node: string) => `${node} is to be fenced`,
} as const;

function assumptionLine(change: Injection): string {
  switch (change.kind) {
    case 'node':
      return NODE_WORDS[change.state](change.node);
    case 'quorum':
      return change.quorate ? 'this partition has quorum' : 'this partition has no quorum';
    case 'ticket':
      return `ticket ${change.ticket} is ${change.state}`;
    case 'attribute':
      return change.value === null
        ? `${change.node} has no attribute ${change.name}`
        : `${change.node} has ${change.name}=${change.value}`;
    case 'utilization':
      return `${change.of} has utilization ${change.name}=${change.value}`;
    case 'operation':
      return `${operationWords(change)} has ended with ${codeWords(change)}`;
    case 'cleanup':
      return `failures of ${change.resource}${change.node === undefined ? '' : ` on ${change.node}`} are cleared`;
    default:
      return assertNever(change, 'unhandled kind of assumption');
  }
}

const operationWords = ({
  resource,
  operation,
  intervalMs,
  node,
}: {
  readonly resource: string;
  readonly operation: string;
  readonly intervalMs: number;
  readonly node: string;
}): string => `${operation}${intervalMs > 0 ? ` every ${formatDuration(intervalMs)}` : ''} of ${resource} on ${node}`;

const codeWords = ({ exitCode, status }: { readonly exitCode: number; readonly status?: string }): string =>
  status === 'timed-out' ? 'a timeout' : `exit code ${exitCode}`;

/** Formats the request's assumptions. Returns no lines if there are none. */
export function assumptionLines({ changes, failures, fencingFails }: SimulationRequest): readonly string[] {
  const lines = [
    ...changes.map(assumptionLine),
    ...failures.map((failure) => `the next ${operationWords(failure)} ends with ${codeWords(failure)}`),
    ...fencingFails.map((node) => `fencing of ${node} fails`),
  ];
  return lines.length === 0 ? [] : ['Assumed:', ...lines.map((line) => `  * ${printable(line)}`), ''];
}

const place = (role: string | null, node: string | null): string =>
  [role, node].filter((word) => word !== null).join(' ');

/** Describes a change of role and node as briefly as possible. */
function moveWords({ fromRole, fromNode, toRole, toNode }: SummaryEntry): string {
  const from = place(fromRole, fromNode);
  const to = place(toRole, toNode);
  if (from === '' || to === '') return from || to;
  if (fromNode !== toNode) return `${from} -> ${to}`;
  return fromRole === toRole ? to : `${fromRole} -> ${to}`;
}

function summaryLines(summary: readonly SummaryEntry[]): readonly string[] {
  if (summary.length === 0) return ['  * No changes'];
  return alignColumns(
    summary.map((entry) => [
      `  * ${entry.verb}`,
      printable(entry.resource ?? `(${entry.fenceOperation}) ${entry.node}`),
      entry.resource === null ? '' : `( ${printable(moveWords(entry))} )`,
      `${entry.blocked ? 'blocked  ' : ''}${entry.reason === null ? '' : `due to ${printable(entry.reason)}`}`,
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
    'Cluster status:',
    ...clusterStatusLines(before),
    ...(remarks.length === 0 ? [] : ['', 'Warnings:', ...remarks.map((remark) => `  * ${printable(remark)}`)]),
    ...rounds,
    ...(after === null ? [] : ['', 'Cluster status afterwards:', ...clusterStatusLines(after)]),
    ...(settled === false ? ['', styles.bad('Actions still remain after the last simulated transition.')] : []),
  ];
}
