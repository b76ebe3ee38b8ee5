/** Finds the attribute changes since the previous plan, which the event log shows as the cause of the next one. */

import type { ClusterModel } from '@nyx/scheduler';
import { type AgentAttribute, type AttributeTable, findAttribute } from '../../replicated/state/agent-attributes.ts';
import type { ChangedAttributes } from '../../reporting/plan-events.ts';

/** The most changes that one event lists. The others are only counted. */
const LISTED_CHANGES_MAX = 3;
const VALUE_LENGTH_MAX = 40;

type PlannedParts = Pick<ClusterModel, 'constraints' | 'options' | 'resources'>;

/** Returns the latest changes that can affect the placement or roles of resources, or `null` if there are none. */
export function placementAttributeChanges(
  before: AttributeTable | null,
  now: AttributeTable,
  model: PlannedParts,
): ChangedAttributes | null {
  if (before === null || before === now) return null;
  const gone = before.filter((entry) => !findAttribute(now, entry)).map((entry) => ({ ...entry, planned: null }));
  const relevant = [...gone, ...now].filter(
    (entry) => entry.planned !== (findAttribute(before, entry)?.planned ?? null) && affectsPlacement(entry, model),
  );
  if (relevant.length === 0) return null;
  const changes = relevant
    .slice(-LISTED_CHANGES_MAX)
    .map(({ scope, owner, name, planned }) => ({ scope, owner, name, value: planned === null ? null : clip(planned) }));
  return { changes, omitted: relevant.length - changes.length };
}

/** Agents also write many attributes that placement does not use, such as the load of their node. */
function affectsPlacement({ scope, name }: AgentAttribute, { constraints, options, resources }: PlannedParts): boolean {
  switch (scope) {
    case 'permanent':
    case 'transient':
      return (
        /^(master-|#health-)/.test(name) ||
        JSON.stringify(constraints).includes(JSON.stringify(name)) ||
        // Parameters can depend on a condition.
        JSON.stringify(resources).includes(`"attribute":${JSON.stringify(name)}`)
      );
    case 'capacity':
    case 'utilization':
      return options.placementStrategy !== 'default';
    case 'ban':
      return true;
    case 'private':
    case 'cluster':
      return false;
  }
}

const clip = (value: string): string =>
  value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX)}...` : value;
