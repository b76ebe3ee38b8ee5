/** Validates resources: unique IDs, non-empty groups, and distinct monitor intervals. */
import { parseDurationMs, t } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import { nodesNamed, quoted } from '../document/text-forms.ts';
import { LIMITS } from '../model/limits.ts';
import { type CheckContext, lineOf, pathName, readEntriesOf } from './check-context.ts';
import { checkClone } from './clones.ts';
import { nodesInCondition } from './constraints.ts';
import { nodeProblem } from './fencing.ts';
import {
  countResources,
  type FoundPrimitive,
  isCloneEntry,
  isGroup,
  monitorsOf,
  readPrimitives,
} from './found-resources.ts';
import { checkRoles, checkTargetRole } from './roles.ts';

export function checkResources(context: CheckContext): void {
  checkIds(context);
  checkCount(context);
  checkUtilization(context);
  for (const [id, resource] of readEntriesOf(context.document.resources)) {
    if (isCloneEntry(resource)) checkClone(context, ['resources', id], resource);
    else checkTargetRole(context, ['resources', id], resource);
    if (!isGroup(resource) || resource.group === undefined || Object.keys(resource.group).length > 0) continue;
    context.problems.report(context.places.key(['resources', id]), {
      code: 'NYX_CONFIG_EMPTY_GROUP',
      message: t`the group ${quoted(id)} has no members`,
      allowed: t`at least one member`,
      remedy: t`Add a member, or remove the group.`,
    });
  }
  for (const found of readPrimitives(context.document)) {
    checkMonitors(context, found);
    checkRoles(context, found);
    checkNodesOfParameters(context, found);
  }
}

/** Warns if `utilization` is set although the placement strategy ignores capacity. */
function checkUtilization({ document, places, problems }: CheckContext): void {
  const user = readPrimitives(document).find(({ path }) => places.has([...path, 'utilization']));
  if (!user || (document.placement?.strategy ?? 'default') !== 'default') return;
  problems.report(places.key([...user.path, 'utilization']), {
    severity: 'warning',
    code: 'NYX_CONFIG_WITHOUT_EFFECT',
    message: t`\`utilization\` has no effect because the default \`placement.strategy\` ignores capacity`,
    remedy: t`Add \`placement: { strategy: balanced }\`, or use the strategy \`utilization\` or \`minimal\`.`,
  });
}

function checkNodesOfParameters(
  { document, places, problems }: CheckContext,
  { path, primitive }: FoundPrimitive,
): void {
  const names = Object.keys(document.nodes ?? {});
  for (const written of Object.keys(primitive['parameters-on'] ?? {})) {
    const place = [...path, 'parameters-on', written];
    const nodes = nodesNamed(written);
    for (const node of nodes === null ? [] : 'node' in nodes ? [nodes.node] : nodesInCondition(nodes.condition)) {
      const problem = nodeProblem(t`a key in ${pathName([...path, 'parameters-on'])}`, node, names);
      if (problem) problems.report(places.key(place), problem);
    }
  }
}

/** The schema limits only top-level resources. Group members and clone instances cost as much, so count them too. */
function checkCount({ document, places, problems }: CheckContext): void {
  const count = countResources(document);
  if (count <= LIMITS.resources || Object.keys(document.resources ?? {}).length > LIMITS.resources) return;
  problems.report(places.key(['resources']), {
    code: 'NYX_CONFIG_OUT_OF_RANGE',
    message: t`\`resources\` has ${count} resources, including group members and clone instances`,
    allowed: t`at most ${LIMITS.resources}`,
    remedy: t`Remove resources, or run them in another cluster.`,
  });
}

/** Resources, group members and fence devices share one namespace, because messages name them by ID alone. */
function checkIds(context: CheckContext): void {
  const { document } = context;
  const users = new Map<string, Path>();
  const devices = document.fencing === 'unfenced' ? [] : Object.keys(document.fencing ?? {});
  const resources = Object.entries(document.resources ?? {}).flatMap(([id, resource]) => [
    ['resources', id],
    ...(isGroup(resource) ? Object.keys(resource.group ?? {}).map((member) => ['resources', id, 'group', member]) : []),
  ]);
  for (const path of [...devices.map((id) => ['fencing', id]), ...resources]) {
    const id = path.at(-1) ?? '';
    const user = users.get(id);
    if (user === undefined) users.set(id, path);
    else {
      context.problems.report(context.places.key(path), {
        code: 'NYX_CONFIG_DUPLICATE_ID',
        message: t`the ID ${quoted(id)} is used twice: here and in ${pathName(user)} (${lineOf(context, context.places.key(user))})`,
        allowed: t`IDs that are unique across resources, group members and fence devices`,
        remedy: t`Rename one of the two.`,
      });
    }
  }
}

/** A monitor is identified by its interval, so two can share an interval only if they apply to different roles. */
function checkMonitors(context: CheckContext, found: FoundPrimitive): void {
  const seen: { readonly intervalMs: number; readonly role: string }[] = [];
  for (const { path, monitor } of monitorsOf(found)) {
    const { interval = '', role = 'Started' } = monitor;
    const intervalMs = parseDurationMs(interval);
    if (intervalMs === null) continue;
    const isSame = (other: (typeof seen)[number]): boolean =>
      other.intervalMs === intervalMs && (other.role === role || other.role === 'Started' || role === 'Started');
    if (seen.some(isSame)) {
      context.problems.report(context.places.value([...path, 'interval']), {
        code: 'NYX_CONFIG_DUPLICATE_MONITOR',
        message: t`${pathName(found.path)} has two monitors with the interval ${quoted(interval)}`,
        allowed: t`monitors with different intervals`,
        remedy: t`Change one interval slightly, or remove one of the monitors.`,
      });
    }
    seen.push({ intervalMs, role });
  }
}
