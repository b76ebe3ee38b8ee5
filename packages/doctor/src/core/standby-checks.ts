/** Decides what a node checks, and turns the results into problems and findings. See `docs/guides/standby.md`. */
import type { CheckedResource } from '@nyx/agents/contract';
import {
  type ClusterConfiguration,
  clusterPaths,
  isExcludedFrom,
  type PlacedPrimitive,
  parametersOnNode,
  placedPrimitives,
  serviceLayout,
  splitSecrets,
} from '@nyx/config';
import type { NodeProblem, StandbyCheck, StatusView } from '@nyx/contract';
import { listed, memoized, quoted, t } from '@nyx/foundation';
import { type Examined, type FindingKind, fromStatus } from './finding-kind.ts';

export type Placement = Pick<StatusView, 'resources' | 'failures'>;

/** These create no device and no interface for the resources that follow them. The devices of DRBD are never checked. */
const PROVIDES_NOTHING =
  /^ocf:heartbeat:(?:Filesystem|IPaddr2?|nginx|apache)$|^ocf:(?:nyx|linbit):|^systemd:(?:nginx|apache2)$/;

const providedIn = memoized((configuration: ClusterConfiguration): ReadonlySet<string> => {
  const later = (id: string) =>
    serviceLayout(configuration)
      .neededBy.get(id)
      ?.map(({ dependent }) => dependent) ?? [];
  const providers = placedPrimitives(configuration).filter(({ primitive }) => !PROVIDES_NOTHING.test(primitive.agent));
  const provided = new Set(providers.flatMap(({ primitive }) => later(primitive.id)));
  for (const id of provided) for (const each of later(id)) provided.add(each);
  return provided;
});

export function asChecked(
  configuration: ClusterConfiguration,
  { primitive }: PlacedPrimitive,
  node: string,
): CheckedResource {
  const { id, agent } = primitive;
  const { parameters } = splitSecrets(parametersOnNode(configuration, primitive, node).effective);
  return { id, agent, parameters, mayBeProvided: providedIn(configuration).has(id) };
}

/**
 * Returns what `node` checks: the resources that run only elsewhere, and the timers that run on it. A resource that has failed
 * on the node is left out, because the status already has that failure.
 */
export function checksOf(configuration: ClusterConfiguration, { resources, failures }: Placement, node: string) {
  const nodesOf = new Map(resources.map(({ id, activeOn }) => [id, activeOn]));
  const runsHere = ({ primitive }: PlacedPrimitive): boolean => nodesOf.get(primitive.id)?.includes(node) === true;
  const failed = new Set(failures.flatMap((each) => (each.node === node ? each.resource : [])));
  const all = configuration.observing ? [] : placedPrimitives(configuration);
  const wouldTakeOver = (placed: PlacedPrimitive): boolean =>
    Boolean(nodesOf.get(placed.primitive.id)?.length) &&
    !runsHere(placed) &&
    !failed.has(placed.primitive.id) &&
    !isExcludedFrom(configuration, placed, node) &&
    // Parameters that depend on the time or on an attribute are unknown until the start.
    parametersOnNode(configuration, placed.primitive, node).possible.length === 0;
  const isTimer = (placed: PlacedPrimitive): boolean => /^systemd:.*\.timer$/.test(placed.primitive.agent);
  return {
    standby: all.filter(wouldTakeOver).map((placed) => asChecked(configuration, placed, node)),
    timers: all
      .filter((placed) => isTimer(placed) && runsHere(placed))
      .map((placed) => asChecked(configuration, placed, node)),
    absentPaths: clusterPaths(configuration).flatMap(({ path, placed }) => (runsHere(placed) ? [] : path)),
  };
}

const failureMessage = ({ resource, node, reason }: StandbyCheck): string =>
  t`${resource} would not start on ${node}: ${quoted(reason)}`;

export const failedCheck = (check: StandbyCheck): NodeProblem => ({
  code: 'NYX_HOST_CHECK_FAILED',
  message: failureMessage(check),
  remedy: t`Repair that on ${check.node}. Nyx checks again within a minute, or at once with: [[nyxctl doctor]]`,
  nodes: [check.node],
  subject: check.resource,
});

export const failedJob = (resource: string, node: string, unit: string, error: string): NodeProblem => ({
  code: 'NYX_HOST_JOB_FAILED',
  message: t`the last run of ${unit} on ${node} has failed: ${error}`,
  remedy: t`The warning ends with the next successful run. Read the output: [[${node}# journalctl -u ${unit} -n 50]]`,
  nodes: [node],
  subject: resource,
});

const withResult = ({ standbyChecks = [] }: Examined, wanted: StandbyCheck['result']) =>
  standbyChecks.filter(({ result }) => result === wanted);

export const passedStandbyChecks = (examined: Examined): readonly string[] =>
  [...Map.groupBy(withResult(examined, 'passed'), ({ node }) => node)].map(
    ([node, checks]) =>
      t`${node} found nothing that would keep it from starting ${listed(checks.map(({ resource }) => resource))}`,
  );

export const STANDBY = {
  'standby-broken': {
    severity: 'fault',
    look: (examined) =>
      withResult(examined, 'failed').map((check) => ({
        nodes: [check.node],
        message: failureMessage(check),
        remedy: t`Repair that on ${check.node}. If a file is missing there, list it in \`files\`, and run \`nyxctl files push\` on a host that has it.`,
      })),
  },
  'standby-unchecked': {
    severity: 'hint',
    look: (examined) =>
      withResult(examined, 'not-checked').map(({ resource, node, reason }) => ({
        nodes: [node],
        message: t`${resource} was not checked completely on ${node}: ${reason}`,
        remedy: t`Only a move to ${node} shows that it starts there.`,
      })),
  },
  'files-differ': {
    severity: 'warning',
    look: ({ fileProblems = [] }) =>
      fileProblems.map(({ nodes, message, remedy }) => ({ nodes: [...nodes], message, remedy })),
  },
  'job-failed': fromStatus('NYX_HOST_JOB_FAILED'),
} as const satisfies Readonly<Record<string, FindingKind>>;
