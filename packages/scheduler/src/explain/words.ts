/** Formats parts of a plan as text for operators. */
import { formatDuration, listed } from '@nyx/foundation';
import { OCF } from '../history/result.ts';
import type { OperationRecord } from '../model/history.ts';
import type { GraphAction, ResourceAssignment, Schedule, ScoreContribution, SummaryEntry } from '../plan/schedule.ts';
import { calendarFields } from '../rules/calendar.ts';
import { stripInstance } from '../state/names.ts';

/**
 * Formats the configured interval of a recurring monitor. Drops the few milliseconds that are added to distinguish two
 * monitors with the same interval.
 */
export const intervalWords = (intervalMs: number): string =>
  formatDuration(intervalMs % 1000 < 10 ? Math.max(1000, intervalMs - (intervalMs % 1000)) : intervalMs);

const two = (value: number): string => String(value).padStart(2, '0');

/** Formats a timestamp as `2026-01-01 12:00 UTC`. */
export function momentWords(epochMs: number): string {
  const { year, month, day, hours, minutes } = calendarFields(epochMs);
  return `${year}-${two(month)}-${two(day)} ${two(hours)}:${two(minutes)} UTC`;
}

/** Formats an ISO 8601 timestamp such as `2026-01-01T12:00:00.000Z` as `2026-01-01 12:00 UTC`. */
export const writtenMomentWords = (at: string): string => `${at.slice(0, 16).replace('T', ' ')} UTC`;

/** Describes one contribution to a score. */
export function contributionWords({ kind, source, score }: ScoreContribution): string {
  switch (kind) {
    case 'location':
      // Constraints that the cluster generates have descriptive IDs that contain spaces, such as `move of web`.
      return source.includes(' ') ? source : `constraint ${source}`;
    case 'node-score':
      return `the node score of ${source}`;
    case 'stickiness':
      return 'it is active there (stickiness)';
    case 'colocation':
      return source.startsWith('#') ? 'the members of its group' : `constraint ${source}`;
    case 'failures':
      return source.startsWith('migration-threshold')
        ? `the resource failed on that node too many times (${source})`
        : `a failure bans the resource from that node (${source})`;
    case 'health':
      return `node health (node-health-strategy ${source})`;
    case 'fabric-fenced':
      return `the node is fabric-fenced (${source})`;
    case 'utilization':
      return `node capacity (${source})`;
    case 'promotion':
      return source === '' ? 'no promotion score was set' : `promotion score ${source.replace(/^master-/, 'of ')}`;
    case 'shutdown-lock':
      return `a shutdown lock holds the resource on ${source} until that node rejoins`;
    case 'clone-limit':
      return score < 0
        ? `${source} already has its maximum number of instances on that node`
        : `an instance of ${source}`;
    case 'target-role':
      return `the resource is set to be stopped (${source})`;
    case 'ticket':
      return `ticket ${source} is not granted or is in standby`;
    case 'quorum':
      return `there is no quorum (${source})`;
    case 'asymmetric':
      return 'no constraint allows the resource on that node';
    case 'node-unavailable':
      return `the node cannot run resources (${source})`;
    default:
      return source;
  }
}

const STATUS_WORDS: Readonly<Record<string, string>> = {
  'timed-out': 'timed out',
  cancelled: 'cancelled',
  'not-installed': 'the agent is not installed',
  'not-supported': 'the agent does not support it',
  'not-connected': 'no connection',
};

/**
 * Describes the unexpected result of an operation, including the agent's exit reason:
 * `exit code 1, the port is in use`.
 */
export function resultWords({
  status,
  exitCode,
  expectedExitCode,
  exitReason,
}: Pick<OperationRecord, 'status' | 'exitCode' | 'expectedExitCode' | 'exitReason'>): string {
  const how = STATUS_WORDS[status] ?? exitCodeWords(exitCode, expectedExitCode);
  // If the agent gave no reason, the exit reason already starts with the meaning of the exit code. Do not repeat it.
  if (exitReason?.startsWith(how)) return exitReason;
  return exitReason ? `${how}, ${exitReason}` : how;
}

/** Describes an exit code. A monitor also fails if it finds a healthy resource in the wrong role. */
function exitCodeWords(exitCode: number, expected: number): string {
  if (exitCode === OCF.notRunning) return 'not running';
  if (exitCode === expected || (exitCode !== OCF.ok && exitCode !== OCF.promoted)) return `exit code ${exitCode}`;
  if (expected === OCF.notRunning) return 'running but should be stopped';
  return exitCode === OCF.ok ? 'not promoted' : 'promoted but should not be';
}

type Place = { readonly role: string; readonly nodes: readonly string[] };

/**
 * Returns where a resource will actually run after the plan, which is not always its assigned node. An unmanaged
 * resource whose node is fenced, and a resource that is stopped for loss of quorum, are still assigned but will not
 * run.
 */
const nextPlace =
  (fenced: ReadonlySet<string | null>, stopped: ReadonlySet<string | null>) =>
  ({ resource, nextRole, nextNode }: ResourceAssignment): Place => {
    const isNowhere = nextNode === null || nextRole === 'Stopped' || fenced.has(nextNode) || stopped.has(resource);
    return { role: nextRole, nodes: isNowhere ? [] : [nextNode] };
  };

function placeWords({ role, nodes }: Place): string {
  if (nodes.length === 0) return 'nowhere';
  return `${role === 'Promoted' || role === 'Unpromoted' ? `${role} ` : ''}on ${listed(nodes)}`;
}

/**
 * Summarizes where the members of a resource are: `on nyx-primary`, `Promoted on a, Unpromoted on b`,
 * `x on a, y nowhere`.
 */
function placesWords(members: readonly ResourceAssignment[], place: (member: ResourceAssignment) => Place): string {
  const bases = [...new Set(members.map(({ resource }) => stripInstance(resource)))];
  const words = bases.map((base) => {
    const own = members
      .filter(({ resource }) => stripInstance(resource) === base)
      .map((each) => placeWords(place(each)));
    const somewhere = [...new Set(own.filter((each) => each !== 'nowhere'))].toSorted();
    return { base, where: somewhere.length === 0 ? 'nowhere' : joinPlaces(somewhere) };
  });
  const [first] = words;
  if (first === undefined) return 'nowhere';
  if (words.every(({ where }) => where === first.where)) return first.where;
  return words.map(({ base, where }) => `${base} ${where}`).join(', ');
}

/** Merges `on a` and `on b` into `on a and b`. */
function joinPlaces(places: readonly string[]): string {
  const byRole = new Map<string, string[]>();
  for (const place of places) {
    const [role, nodes] = place.startsWith('on ') ? ['', place.slice(3)] : (place.split(' on ') as [string, string]);
    byRole.set(role, [...(byRole.get(role) ?? []), nodes]);
  }
  return [...byRole].map(([role, nodes]) => `${role === '' ? '' : `${role} `}on ${listed(nodes)}`).join(', ');
}

function removedBy(plan: Schedule) {
  const fenced = new Set(
    plan.summary.flatMap(({ verb, node, fenceOperation }) =>
      verb === 'Fence' && fenceOperation !== 'on' ? [node] : [],
    ),
  );
  const stopped = new Set(plan.summary.flatMap(({ verb, resource }) => (verb === 'Stop' ? [resource] : [])));
  return { fenced, stopped };
}

/** True if each of the resources, or at least one instance of each clone, runs on some node after the plan. */
export function runsAfterPlan(plan: Schedule, ids: ReadonlySet<string>): boolean {
  const members = plan.assignment.resources.filter(({ resource }) => ids.has(resource));
  const { fenced, stopped } = removedBy(plan);
  const place = nextPlace(fenced, stopped);
  const running = new Set(
    members.filter((each) => place(each).nodes.length > 0).map(({ resource }) => stripInstance(resource)),
  );
  return members.length > 0 && members.every(({ resource }) => running.has(stripInstance(resource)));
}

/** Describes where the given primitives and instances will be after the plan is executed. */
export function nextWords(plan: Schedule, ids: ReadonlySet<string>): string {
  const members = plan.assignment.resources.filter(({ resource }) => ids.has(resource));
  const { fenced, stopped } = removedBy(plan);
  const places = placesWords(members, nextPlace(fenced, stopped));
  const isLeft = members.some(({ managed, nextNode }) => !managed && fenced.has(nextNode));
  return isLeft ? `${places}, because unmanaged or blocked resources do not fail over` : places;
}

const fencingWords = (node: string | null, operation: string | null): string =>
  operation === 'on' ? `unfence ${node}` : `fence ${node} (${operation})`;

/** Formats an entry of the plan summary as a sentence. */
export function changeWords(entry: SummaryEntry): string {
  const { verb, resource, node, fromNode, toNode, fromRole, toRole, blocked, fenceOperation } = entry;
  if (verb === 'Fence') return fencingWords(node, fenceOperation);
  const from = fromNode === null ? '' : ` from ${fromNode}`;
  const to = toNode === null ? '' : ` to ${toNode}`;
  const where = fromNode === toNode || fromNode === null || toNode === null;
  const place = where ? (toNode ?? fromNode) : null;
  const role = toRole === 'Promoted' && fromRole !== 'Promoted' && verb !== 'Promote' ? ' and promote it' : '';
  const cannot = blocked ? ' (blocked)' : '';
  const moved = place === null ? `${from}${to}` : ` on ${place}`;
  return `${verb.toLowerCase()} ${resource}${moved}${role}${cannot}`;
}

const REASONS: readonly (readonly [RegExp, (match: RegExpExecArray) => string])[] = [
  [/^required (\S+) (\S+)$/, ([, what, task]) => `the ${task} of ${what} requires this action`],
  [/^unrunnable (\S+) (\S+)$/, ([, what, task]) => `this action depends on the ${task} of ${what}, which is blocked`],
  [
    /^colocation with (\S+)$/,
    ([, what]) => `the resource is colocated with ${what}, which cannot be assigned to a node`,
  ],
  [/^node availability$/, () => 'no node can run the resource'],
  [/^resource definition change$/, () => 'its parameters have changed'],
  [/^no quorum$/, () => 'this partition has no quorum'],
  [
    /^quorum freeze$/,
    () =>
      'this partition has no quorum, so it keeps its running resources but starts no others (no-quorum-policy is freeze)',
  ],
];

/** Converts the reason that the scheduler recorded for an action into a clause for operators. */
export function reasonWords(reason: string): string {
  for (const [pattern, words] of REASONS) {
    const match = pattern.exec(reason);
    if (match) return words(match);
  }
  return reason;
}

/** Describes an action, such as `stop web on node1` or `fence node1 (off)`. */
export const actionWords = ({ kind, operation, resource, node }: GraphAction): string =>
  kind === 'fence'
    ? fencingWords(node, operation)
    : [operation, resource, node === null ? null : `on ${node}`].filter((word) => word !== null).join(' ');
